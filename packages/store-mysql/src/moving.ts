// Internal and frozen: do not add exports to this entry point. See docs/reference/api.md.

/** Only for `holdfast move` and `holdfast skip-ids`. This entry point changes with the table layout. */
export { movableMysqlStore } from './moving/movable-store.js';
export { skipMysqlIds } from './moving/skip-ids.js';
