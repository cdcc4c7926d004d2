import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { choose, namesOf } from '../../runner/options.js';
import { RESULTS_DIRECTORY } from '../../runner/run-suite.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { findAvailable } from './availability.js';
import { compare } from './compare.js';
import { ENTRANTS, REFERENCE } from './entrants.js';
import { major } from './report/merge-runs.js';
import { publish } from './report/publish.js';
import { comparisonTables } from './report/tables.js';
import { externalPostgres, type PostgresServer, startPostgres } from './servers/postgres-server.js';
import { WORKLOADS } from './workloads.js';

const DOCS = fileURLToPath(new URL('../../../../docs', import.meta.url));

export const suite = defineSuite({
  summary: 'Holdfast compared with BullMQ, pg-boss and other queues. Starts its own servers.',
  options: {
    rounds: { default: 5, help: 'runs of each workload and queue' },
    only: { default: '', help: `workloads to run, separated by commas: ${namesOf(WORKLOADS)}` },
    peers: { default: '', help: `queues to run besides ${REFERENCE}: ${namesOf(ENTRANTS)}` },
    scale: { default: 1, help: 'multiplies durations and job counts; at 1, a round takes up to 30 minutes' },
    node: { default: process.execPath, help: 'the Node binary to measure on' },
    postgres: { default: '', help: 'the URL of an existing server to use; its CPU time is not counted' },
    publish: { default: false, help: 'measure nothing; copy bench/results/peers-node*.json into the manual' },
  },
  async run({ rounds, scale, ...options }, { facts, save, temporaryDirectory }) {
    if (options.publish) return publish(RESULTS_DIRECTORY, DOCS).map((file) => `Wrote ${file}`);

    const node = resolve(options.node);
    const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim();
    const workloads = choose(WORKLOADS, options.only);
    const chosen = choose(ENTRANTS, options.peers);
    const entrants = ENTRANTS.filter((entrant) => entrant.name === REFERENCE || chosen.includes(entrant));
    const { present, missing, sqlite } = findAvailable(entrants, node, options.postgres || undefined);
    for (const { title, reason } of missing) progress(`Skipping ${title}: ${reason}`);

    let postgres: PostgresServer | undefined;
    if (present.some(({ server }) => server?.kind === 'postgres')) {
      postgres = options.postgres ? externalPostgres(options.postgres) : await startPostgres(temporaryDirectory());
    }
    try {
      const results = await compare({
        workloads,
        entrants: present,
        missing,
        rounds,
        shared: { node, scale, ...(sqlite && { sqlite }), ...(postgres && { postgres }) },
        head: { ...facts, node: version, scale, roundsWanted: rounds },
        onRound: (soFar) => save(soFar, `peers-node${major(version)}`),
      });
      return [comparisonTables([results])];
    } finally {
      await postgres?.end();
    }
  },
});
