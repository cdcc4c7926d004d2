// Internal: only for Holdfast's own packages. Any release can change these names.

export { openPostgresView } from './open-postgres-store.js';
