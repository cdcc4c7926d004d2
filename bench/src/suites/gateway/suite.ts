import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findCommand } from '../../peers/servers/find-command.js';
import { freePort, type RunningServer, startServer } from '../../peers/servers/server-process.js';
import { formatCount, formatRange, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { choose, namesOf, UsageError } from '../../runner/options.js';
import { BENCH_README, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { rotated } from '../../runner/rounds.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress, type SuiteContext } from '../../runner/suite.js';
import {
  CONNECTIONS,
  prepareQueue,
  putReserveDelete,
  requestsPerSecond,
  send,
  sendReceiveDelete,
} from './workloads.js';

const WARM_UP_MS = 4000;
const DURATION_MS = 2000;
const CLI = fileURLToPath(new URL('dist/bin.js', import.meta.resolve('holdfast/package.json')));
const BARE_SERVER = fileURLToPath(new URL('./bare-server.js', import.meta.url));
const SIDES = ['gateway', 'peer'] as const;
const CASES = [
  { name: 'beanstalk', title: 'Put, reserve, delete', flag: '--beanstalk', workload: putReserveDelete },
  { name: 'beanstalk-50', title: 'Put, reserve, delete', flag: '--beanstalk', workload: putReserveDelete, syncMs: 50 },
  { name: 'sqs-send', title: 'SQS send', flag: '--sqs', workload: send },
  { name: 'sqs-cycle', title: 'SQS send, receive, delete', flag: '--sqs', workload: sendReceiveDelete },
];

export const suite = defineSuite({
  summary: 'The gateway beside beanstalkd and a bare HTTP server.',
  options: {
    rounds: { default: 3, help: 'runs of each measurement' },
    scale: { default: 1, help: 'multiplies the durations' },
    only: { default: '', help: `rows to run, separated by commas: ${namesOf(CASES)}` },
    profile: { default: '', help: "a directory for CPU profiles of the gateway's main thread" },
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, only, profile, ...options }, context) {
    const serve = [...(profile ? ['--cpu-prof', `--cpu-prof-dir=${resolve(profile)}`] : []), CLI, 'serve', 'queue'];
    const measured = [];
    for (const { title, flag, workload, syncMs = 0 } of choose(CASES, only)) {
      progress(title);
      const gateway = await start(context, process.execPath, (port) => [...serve, flag, port]);
      const rates = { gateway: [] as number[], peer: [] as number[] };
      let peer: Peer | undefined;
      try {
        peer = await (flag === '--sqs' ? startBareServer(context, gateway.port) : startBeanstalkd(context, syncMs));
        for (const { port } of [gateway, peer]) await requestsPerSecond(workload, port, scale * WARM_UP_MS);
        for (let round = 0; round < rounds; round++) {
          for (const side of rotated(SIDES, round)) {
            const rate = await requestsPerSecond(workload, { gateway, peer }[side].port, scale * DURATION_MS);
            rates[side].push(rate);
          }
        }
      } finally {
        await Promise.all([gateway.end(), peer?.end()]);
      }
      measured.push({ title, peerTitle: peer.title, ...rates });
      context.save({ rounds, scale, measured });
    }
    const rows = measured.map(({ title, gateway, peerTitle, peer }) => [
      title,
      formatRange(gateway, formatCount),
      peerTitle,
      formatRange(peer, formatCount),
      formatSpread(gateway.map((rate, round) => rate / peer[round]!)),
    ]);
    const head = [`${CONNECTIONS} connections`, 'Requests/s', 'Compared with', 'Requests/s', 'Ratio'];
    const report = [...markdownTable(head, rows), '', reliabilityNote({ rounds, scale })];
    if (options.publish) publish(BENCH_README, 'gateway', [runLine(context.facts), '', ...report]);
    return report;
  },
});

interface Peer extends RunningServer {
  readonly title: string;
}

async function startBeanstalkd(context: SuiteContext, syncMs: number): Promise<Peer> {
  const command = findCommand('beanstalkd', 'BEANSTALKD');
  if (command === undefined) throw new UsageError('Cannot find beanstalkd. Install it, or set BEANSTALKD to its path.');
  const server = await start(context, command, (port) => ['-l', '127.0.0.1', '-p', port, '-b', '.', '-f', `${syncMs}`]);
  return { ...server, title: `${execFileSync(command, ['-v'], { encoding: 'utf8' }).trim()}, \`-f ${syncMs}\`` };
}

async function startBareServer(context: SuiteContext, gatewayPort: number): Promise<Peer> {
  const responses = JSON.stringify(await prepareQueue(gatewayPort));
  const server = await start(context, process.execPath, (port) => [BARE_SERVER, port, responses]);
  return { ...server, title: 'Bare HTTP server' };
}

async function start(context: SuiteContext, command: string, args: (port: string) => string[]): Promise<RunningServer> {
  const port = await freePort();
  return startServer({ command, args: args(String(port)), port, directory: context.temporaryDirectory() });
}
