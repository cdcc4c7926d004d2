/** One after the other. */
export class Turns {
  #last: Promise<unknown> = Promise.resolve();

  take<Answer>(work: () => Promise<Answer>): Promise<Answer> {
    const turn = this.#last.then(work, work);
    this.#last = turn;
    return turn;
  }
}

const ofTransactions = new WeakMap<object, Turns>();

/** Shared by all stores of the process, and by all that was made from one object of a library. */
export function turnsIn(transaction: { readonly source?: object }): Turns {
  const source = transaction.source ?? transaction;
  const turns = ofTransactions.get(source) ?? new Turns();
  ofTransactions.set(source, turns);
  return turns;
}
