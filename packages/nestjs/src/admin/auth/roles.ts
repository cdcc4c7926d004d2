import type { AdminRole } from '@holdfast/contract';

/** Each role includes the ones before it. */
export const ROLES: readonly AdminRole[] = ['viewer', 'operator', 'admin'];
