/** Stands in the log of an attempt for lines that a handler wrote elsewhere, and that were not brought here because later ones replace them. */
export class DroppedLines {
  readonly count: number;

  constructor(count: number) {
    this.count = count;
  }
}
