import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { DATABASE_OPTIONS } from '../../runner/databases.js';
import { choose, namesOf } from '../../runner/options.js';
import { defineSuite } from '../../runner/suite.js';
import { compare } from './compare.js';
import { ENTRANTS, REFERENCE } from './entrants.js';
import { comparisonTables } from './report/tables.js';
import { POSTGRES_OPTION, withEntrants } from './with-entrants.js';
import { WORKLOADS } from './workloads.js';

export const suite = defineSuite({
  summary: 'Plain jobs on Holdfast, BullMQ, pg-boss and graphile-worker.',
  options: {
    rounds: { default: 5, help: 'runs of each workload and queue' },
    only: { default: '', help: `workloads to run, separated by commas: ${namesOf(WORKLOADS)}` },
    peers: { default: '', help: `queues to run besides ${REFERENCE}: ${namesOf(ENTRANTS)}` },
    scale: { default: 1, help: 'multiplies durations and job counts' },
    node: { default: process.execPath, help: 'the Node binary to measure on' },
    ...POSTGRES_OPTION,
    mysql: DATABASE_OPTIONS.mysql,
  },
  async run({ rounds, scale, postgres, mysql, ...options }, context) {
    const node = resolve(options.node);
    const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim();
    const workloads = choose(WORKLOADS, options.only);
    const chosen = choose(ENTRANTS, options.peers);
    const entrants = ENTRANTS.filter((entrant) => entrant.name === REFERENCE || chosen.includes(entrant));
    const head = { ...context.facts, node: version, scale, roundsWanted: rounds };
    const request = { entrants, node, scale, secondsMax: 300, postgres, mysql };
    const results = await withEntrants(request, context, (prepared) =>
      compare({ ...prepared, workloads, rounds, head, onRound: context.save }),
    );
    return comparisonTables(results);
  },
});
