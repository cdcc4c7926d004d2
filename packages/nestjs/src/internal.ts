// Internal: only for Holdfast's own packages. Any release can change these names.

export { IS_COMMAND } from './admin/admin-options.js';
export { AccessToken } from './admin/auth/access-token.js';
export { ASYNC_OPTION_RULES, providersOf } from './async-options.js';
export type { Connection } from './connection/connection.js';
export type { ConnectionGateway } from './connection/connection-gateways.js';
export { connectionToken } from './holdfast.tokens.js';
export type { AsyncImports, FromProviders } from './holdfast-options.js';
export { TEXT } from './option-rules.js';
