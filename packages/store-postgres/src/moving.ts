/** Only for `holdfast move` (docs/operations/moving-stores.md). This entry point changes with the table layout. */
export { movablePostgresStore } from './moving/movable-store.js';
