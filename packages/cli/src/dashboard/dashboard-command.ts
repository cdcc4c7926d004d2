import type { DashboardRole } from './browser-access.js';

export interface DashboardCommand {
  readonly name: 'dashboard';
  /** A directory or a database URL. */
  readonly store: string;
  readonly port: number;
  readonly role: DashboardRole;
  readonly readOnly: boolean;
  readonly schema?: string;
}
