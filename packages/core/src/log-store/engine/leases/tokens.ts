import { invariant } from '../../../runtime/invariant.js';
import { LIMITS } from '../../bounds.js';
import { makeToken } from '../../identity.js';

/** Issues the lease tokens or entry versions of one epoch: consecutive numbers above those of all previous epochs. */
export class Tokens {
  readonly #epoch: number;
  #counter = 0;

  constructor(epoch: number) {
    invariant(epoch > 0 && epoch <= LIMITS.epochMax, `epoch ${epoch} is in range`);
    this.#epoch = epoch;
  }

  next(): number {
    invariant(
      this.#counter < LIMITS.tokensPerEpochMax,
      'the epoch has tokens left (reopen the store to start a new epoch)',
    );
    return makeToken(this.#epoch, ++this.#counter);
  }
}
