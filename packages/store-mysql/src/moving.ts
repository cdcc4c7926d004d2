/** Only for `holdfast move` (docs/operations/moving-stores.md). This entry point changes with the table layout. */
export { movableMysqlStore } from './moving/movable-store.js';
