/** The statements of an idle store, by purpose. The first matching pattern wins. */
const KINDS = [
  ['polls for jobs', /insert into \S+\.lease|straight_join \S+\.ready h/],
  ['polls for due work', /due_in_ms|due_at_ms/],
  ['leader election', /\bas leads$/],
  ['health check', /^select (1|.* as is_read_only)$/],
  ['reports workers', /\.crew\b|^select \(timestampdiff.* as heard_until_ms$/],
  [
    'deletes old rows',
    /delete from|for update skip locked|\.(?:lease_expiry|ended|throughput|key_window|request)|\.event where at_ms/,
  ],
] as const;

const OTHER = 'other';
export type StatementKind = (typeof KINDS)[number][0] | typeof OTHER;

export const STATEMENT_KINDS: readonly StatementKind[] = [...KINDS.map(([kind]) => kind), OTHER];

export function kindOf(text: string): StatementKind {
  const oneLine = text.trim().replaceAll(/\s+/g, ' ');
  if (/^(?:start transaction|begin|commit|rollback|set )/i.test(oneLine)) return 'deletes old rows';
  return KINDS.find(([, pattern]) => pattern.test(oneLine))?.[0] ?? OTHER;
}
