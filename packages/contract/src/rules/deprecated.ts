// Released names that have a plainer replacement.

export {
  /** @deprecated Use `containsText`. */
  containsText as holdsText,
} from './filter-matching.js';
export {
  /** @deprecated Use `checkInteger`. */
  checkInteger as checkWhole,
} from './validation/calls.js';
export {
  /** @deprecated Use `rejectTransaction`. */
  rejectTransaction as refuseTransaction,
} from './validation/requests.js';
