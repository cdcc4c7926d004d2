/** Stands in for the result of an isolated handler that could not be transferred to the worker's thread. */
export class LostResult {
  readonly why: string;

  constructor(why: string) {
    this.why = why;
  }
}
