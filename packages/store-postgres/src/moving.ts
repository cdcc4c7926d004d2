// Internal: only for Holdfast's own packages. Any release can change these names.

/** Only for `holdfast move` and `holdfast skip-ids`. This entry point changes with the table layout. */
export { movablePostgresStore } from './moving/movable-store.js';
export { skipPostgresIds } from './moving/skip-ids.js';
