import type { Command } from '@commander-js/extra-typings';
import type { Runner } from './runner.js';
import { READS, storeCommand } from './shared.js';

export function defineStatus(program: Command, runner: Runner): void {
  storeCommand(program, 'status')
    .summary('Checks the store for problems')
    .description(`Prints the problems of the dashboard's Overview, each with the command that shows its jobs. Then
      prints the numbers of retrying jobs, the largest ordered groups that wait for them, the leases lost in the last
      hour, and the latency of a log's fsyncs or a database's commits.

      Exits with 7 if a problem is critical, with 6 if there are only warnings or if it cannot connect to the
      application that shares the log, and otherwise with 0.

      It judges by the default thresholds, and adds the alerts that your application has open.
      Times are in UTC. ${READS}`)
    .action(async (store, options) => {
      const { status } = await import('../jobs/status.js');
      await runner.onStore('read', status, { name: 'status', store, ...options });
    });
}
