// Internal: only for Holdfast's own packages. Any release can change these names.

export { openMysqlView } from './open-mysql-store.js';
