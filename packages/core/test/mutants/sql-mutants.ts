import type { CatchingTest, Mutant } from './mutant.js';

const SHARED = 'packages/sql-store/src';
const POSTGRES = 'packages/store-postgres/src';
const MYSQL = 'packages/store-mysql/src';

function conformance(database: 'PostgreSQL' | 'MySQL', group: string, title: string): CatchingTest {
  const file = `packages/store-${database === 'MySQL' ? 'mysql' : 'postgres'}/test/conformance.test.ts`;
  return { file, title, database, definedIn: `packages/testing/src/conformance/groups/${group}.ts` };
}

export const SQL_MUTANTS: readonly Mutant[] = [
  {
    name: 'sql-lost-commit-rejected',
    mistake: 'A commit whose response was lost is reported as not stored.',
    file: `${SHARED}/connection/call-failure.ts`,
    text: "phase === 'open' ||",
    replacement: "phase === 'open' || phase === 'committing' ||",
    caughtBy: {
      file: `${SHARED}/connection/call-failure.test.ts`,
      title: 'reports an unknown outcome once a write may have been committed',
    },
  },
  {
    name: 'sql-request-mismatch-accepted',
    mistake: 'A reused request id silently drops different jobs.',
    file: `${SHARED}/enqueue/group-writer.ts`,
    text: 'known.fingerprint !== request.fingerprint',
    replacement: 'false',
    caughtBy: conformance(
      'PostgreSQL',
      'enqueueing/request-ids',
      'concurrent calls succeed, repeat or fail independently',
    ),
  },
  {
    name: 'sql-grouped-commits-all-win',
    mistake: 'Commits of one group do not conflict with each other.',
    file: `${SHARED}/entries/commit-group.ts`,
    text: 'for (const write of writes) versions.set(nameOf(keyOf(write)), write.value === null ? undefined : version);',
    replacement: '',
    caughtBy: conformance('PostgreSQL', 'entries/commits', 'lets one of several concurrent commits create'),
  },
  {
    name: 'sql-debounce-replaces-started-job',
    mistake: 'A debounce replaces a job that is between two steps.',
    file: `${SHARED}/enqueue/dedupe-plan.ts`,
    text: 'mark: markOf(row.group_position),',
    replacement: '',
    caughtBy: conformance('PostgreSQL', 'limits/marks', 'resolves a conflict by the latest mark'),
  },
  {
    name: 'postgres-token-ignored',
    mistake: "A stale token settles another worker's lease.",
    file: `${POSTGRES}/sql/fragments.ts`,
    text: "'number = g.number and token = g.token'",
    replacement: "'number = g.number'",
    caughtBy: conformance('PostgreSQL', 'processing/settling', 'returns stale for a lease that has ended'),
  },
  {
    name: 'postgres-extension-ignored',
    mistake: 'An extension does not move the deadline of a lease.',
    file: `${POSTGRES}/statements/settlement.ts`,
    text: 'deadline_ms = m.at_ms + g.lease_ms',
    replacement: 'deadline_ms = l.leased_at_ms + g.lease_ms',
    caughtBy: conformance('PostgreSQL', 'processing/leases', 'last leaseMs from the time of an extension'),
  },
  {
    name: 'postgres-pause-ignored',
    mistake: 'A pause without an end does not stop claims.',
    file: `${POSTGRES}/statements/claim.ts`,
    text: 'q.paused_since_ms is null',
    replacement: 'q.paused_until_ms is null',
    caughtBy: conformance('PostgreSQL', 'actions/pause', 'yields no jobs, while other queues do'),
  },
  {
    name: 'postgres-extra-attempt',
    mistake: 'A job runs once more than maxAttempts allows.',
    file: `${POSTGRES}/statements/settlement.ts`,
    text: 'g.attempts >= ',
    replacement: 'g.attempts > ',
    caughtBy: conformance('PostgreSQL', 'processing/failures', 'is dead after its last attempt, with the error'),
  },
  {
    name: 'mysql-extension-ignored',
    mistake: 'An extension does not move the deadline of a lease.',
    file: `${MYSQL}/statements/settlement.ts`,
    text: '{atMs + lease_ms}',
    replacement: '{lease_ms} + leased_at_ms',
    caughtBy: conformance('MySQL', 'processing/leases', 'last leaseMs from the time of an extension'),
  },
  {
    name: 'mysql-unlimited-attempts-die',
    mistake: 'A job without an attempt limit dies of its first failure.',
    file: `${MYSQL}/statements/settlement.ts`,
    text: 'rule.attempt_limit !== null && ',
    replacement: '',
    caughtBy: conformance('MySQL', 'processing/failures', 'is retried indefinitely if maxAttempts is null'),
  },
  {
    name: 'mysql-backoff-skipped',
    mistake: 'A failed job is retried without its backoff.',
    file: `${MYSQL}/statements/settlement.ts`,
    text: 'backoffMs(backoff, row.attempts, db.random)',
    replacement: '0',
    caughtBy: conformance('MySQL', 'processing/failures', 'cannot be claimed until its backoff has elapsed'),
  },
  {
    name: 'mysql-pause-ignored',
    mistake: 'A pause without an end does not stop claims.',
    file: `${MYSQL}/statements/claim.ts`,
    text: 'q.paused_since_ms is null',
    replacement: 'q.paused_until_ms is null',
    caughtBy: conformance('MySQL', 'actions/pause', 'yields no jobs, while other queues do'),
  },
];
