/** Records events in order and lets a test wait for one. */
export class EventLog {
  readonly entries: string[] = [];
  #waiting: (() => void)[] = [];

  add(entry: string): void {
    this.entries.push(entry);
    for (const look of this.#waiting.splice(0)) look();
  }

  /** Resolves once the entry has been recorded `times` times. */
  async seen(entry: string, times = 1): Promise<void> {
    while (this.entries.filter((other) => other === entry).length < times) {
      await new Promise<void>((look) => this.#waiting.push(look));
    }
  }
}
