import { utimesSync } from 'node:fs';

/**
 * The `RenewLeases` of a process that is connected to a shared log. It sets the time of the session's file, from which
 * the owner counts that session's leases.
 */
export async function renewLeases({ file }: { readonly file: string }): Promise<void> {
  const now = new Date();
  utimesSync(file, now, now);
}
