/** Size of the header that precedes each record body. See docs/internals/log-format.md. */
export const RECORD_HEAD_BYTES = 12;
