import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { formatCount, formatRange } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { stepRunner } from '../../runner/steps.js';
import { progress } from '../../runner/suite.js';
import type { Contents, Steps } from './run-step.js';

const LOGS: readonly [contents: Contents, jobs: number, title: string][] = [
  ['plain', 1_000_000, 'waiting jobs'],
  ['dedupeKeys', 1_000_000, 'waiting jobs with dedupe keys'],
  ['requestIds', 1_000_000, 'waiting jobs with request ids'],
  ['dead', 300_000, 'dead jobs with stacks of 1 kB'],
];

const runStep = stepRunner<Steps>(new URL('./run-step.js', import.meta.url));

/** Each round opens the log in a new process and without a warm-up, as an application does. */
export function measureOpening(rounds: number, scale: number, parent: string) {
  return LOGS.map(([contents, fullJobs, kind]) => {
    const [directory, jobs] = [join(parent, contents), Math.ceil(fullJobs * scale)];
    const title = `${formatCount(jobs)} ${kind}`;
    progress(title);
    const logBytes = runStep('fill', directory, contents, jobs);
    const times = Array.from({ length: Math.ceil(rounds) }, () => runStep('open', directory, contents, jobs));
    rmSync(directory, { recursive: true });
    return { title, logBytes, cpuMs: times.map((time) => time.cpuMs), elapsedMs: times.map((time) => time.elapsedMs) };
  });
}

export function openingTable(logs: ReturnType<typeof measureOpening>): string[] {
  const rows = logs.map(({ title, logBytes, cpuMs, elapsedMs }) => [
    title,
    formatCount(logBytes / 2 ** 20),
    ...[cpuMs, elapsedMs].map((times) => formatRange(times, (ms) => (ms / 1000).toFixed(1))),
  ]);
  return markdownTable(['The log holds', 'Size, MiB', 'CPU time, s', 'Elapsed time, s'], rows);
}
