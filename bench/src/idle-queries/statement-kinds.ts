/** What a store asks while nothing happens, by what it is for. The first that fits a text is its kind. */
const KINDS = [
  ['looks for jobs', /insert into \S+\.lease|exists \(select 1 from \S+\.ready/],
  ['looks what is due', /due_in_ms|due_at_ms/],
  ['asks for the lead', /\bas leads$/],
  ['shows that it is alive', /^select (1|.* as is_read_only)$/],
  ['tells of its workers', /\.crew\b|^select \(timestampdiff.* as heard_until_ms$/],
  [
    'forgets what is old',
    /delete from|for update skip locked|\.(?:lease_expiry|ended|throughput|key_window|request)|\.event where at_ms/,
  ],
] as const;

const OTHER = 'anything else';
export type StatementKind = (typeof KINDS)[number][0] | typeof OTHER;

export const STATEMENT_KINDS: readonly StatementKind[] = [...KINDS.map(([kind]) => kind), OTHER];

export function kindOf(text: string): StatementKind {
  const oneLine = text.trim().replaceAll(/\s+/g, ' ');
  if (/^(?:start transaction|begin|commit|rollback|set )/i.test(oneLine)) return 'forgets what is old';
  return KINDS.find(([, pattern]) => pattern.test(oneLine))?.[0] ?? OTHER;
}
