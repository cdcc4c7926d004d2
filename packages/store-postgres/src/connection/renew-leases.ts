// Runs in the thread that renews leases while the event loop is blocked. It imports little, to save memory there.
import type { RenewLeases } from '@holdfast/contract/internal';
import pg from 'pg';
import { inSchema } from '../sql/schema.js';

export interface RenewalData {
  readonly schema: string;
  readonly config: pg.ClientConfig;
  /** Replaces `skipHostCheck` in `config.ssl`, because a function cannot be passed to a thread. */
  readonly skipsHostCheck: boolean;
}

/** $1 worker, $2 lease in milliseconds, $3 tokens, $4 the age up to which other leases of the worker count. */
const RENEW = `
with held as materialized (
  select number from hf.lease
  where worker = $1 and (token = any($3::int8[]) or leased_at_ms >= (select hf.now_ms()) - $4::int8)
  for no key update skip locked)
update hf.lease set deadline_ms = greatest(deadline_ms, (select hf.now_ms()) + $2::int8), extensions = extensions + 1
where number = any(array(select number from held))`;

export function skipHostCheck(): undefined {
  return undefined;
}

export const renewLeases: RenewLeases<RenewalData> = async ({ schema, config, skipsHostCheck }, held, timeoutMs) => {
  const client = new pg.Client({
    ...config,
    // A copy, because `pg` hides the key in the object that it is given.
    ...(typeof config.ssl === 'object' && {
      ssl: { ...config.ssl, ...(skipsHostCheck && { checkServerIdentity: skipHostCheck }) },
    }),
    connectionTimeoutMillis: timeoutMs,
    query_timeout: timeoutMs,
  });
  // The pending call reports a lost connection.
  client.on('error', () => {});
  try {
    await client.connect();
    for (const { worker, leaseMs, tokens, claimedWithinMs } of held) {
      await client.query(inSchema(RENEW, schema), [worker, leaseMs, tokens, claimedWithinMs]);
    }
  } finally {
    // Not awaited, because an unreachable server never confirms it.
    client.end().catch(() => {});
  }
};
