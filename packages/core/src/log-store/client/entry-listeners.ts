import { checkNamespace, Listeners } from '@holdfast/contract/internal';

/** The listeners of `onEntriesChanged`. */
export class EntryListeners {
  readonly #listeners = new Listeners<readonly string[] | 'all'>();

  /** @returns a function that removes the listener */
  add(namespace: string, listener: () => void): () => void {
    checkNamespace('namespace', namespace);
    return this.#listeners.add((changed) => {
      if (changed === 'all' || changed.includes(namespace)) listener();
    });
  }

  /** @param changed `all` if notifications may have been lost */
  emit(changed: readonly string[] | 'all'): void {
    this.#listeners.emit(changed);
  }
}
