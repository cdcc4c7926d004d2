/** Job ids and lease tokens have the same text format in every store, so that jobs can be moved between stores. */
export { formatId, formatToken, makeToken, parseId, parseToken, storeTag } from '@holdfast/contract/internal';
