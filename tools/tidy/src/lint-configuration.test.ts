// A pattern that matches nothing reports nothing, so these tests run the configured tools on known violations.
import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from './project-files.js';

/** A file, or the folder for a new file, and its contents. */
type Example = readonly [place: string, code: string];

const core = 'packages/core/src';
const store = `${core}/log-store`;

const forbiddenImports: Example[] = [
  ['packages/contract/src', `import { connect } from 'node:net';`],
  ['packages/core/src', `import { HoldfastModule } from '@holdfast/nestjs';`],
  ['packages/core/src', `export { render } from '@holdfast/dashboard';`],
  ['packages/core/src', `import fastCheck from 'fast-check';`],
  ['packages/core/src', `import { Job } from '../../contract/src/job.js';`],
  ['packages/nestjs/src', `import { Pool } from 'pg';`],
  ['packages/nestjs/src', `import html from '@holdfast/dashboard/dist/index.html';`],
  ['apps/dashboard/src', `import { states } from '@holdfast/contract';`],
  ['apps/dashboard/src', `import type { Queue } from '@holdfast/core';`],
  ['packages/nestjs/src', `import { verify } from 'holdfast';`],
  ['packages/cli/src', `import { HoldfastModule } from '@holdfast/nestjs';`],
  ['packages/cli/src/verify', `import { NestFactory } from '@nestjs/core';`],
  ['packages/cli/src', `import { crc32c } from '@holdfast/core/internal/log';`],
  ['packages/cli/src/serve', `import '@holdfast/gateway';`],
  ['packages/cli/src/commands', `import '@holdfast/gateway/internal';`],
  ['packages/nestjs/src', `import '@holdfast/gateway';`],
  ['packages/gateway/src', `import '@holdfast/core/internal/log';`],
  ['packages/gateway/src', `import '@holdfast/store-postgres';`],
  ['packages/gateway/src/sqs', `import '@nestjs/common';`],
  ['packages/cli/src', `import yargs from 'yargs';`],
  ['packages/core/src', `import { memoryStore } from '@holdfast/testing';`],
  ['packages/testing/src', `import { openLogStore } from '@holdfast/core';`],
  ['packages/testing/src/memory', `import { expect } from 'vitest';`],
  ['packages/nestjs/src/connection', `import { memoryStore } from '@holdfast/testing';`],
  ['packages/nestjs/src/stream', `import type { UIMessage } from 'ai';`],
  ['packages/nestjs/src', `export { streamChat } from './ai/stream-chat.js';`],
  ['packages/nestjs/src/ai', `import { Logger } from '@nestjs/common';`],
  ['packages/nestjs/src/ai', `import '../stream/send-stream.js';`],
  ['packages/client/src', `import { once } from 'node:events';`],
  ['packages/client/src', `import type { StreamUpdate } from '@holdfast/core';`],
  ['packages/client/src', `import { generateId } from 'ai';`],
  ['apps/demo/src', `import { measure } from '@holdfast/bench';`],
  ['packages/cli/test', `import '../../core/test/sim/sim-disk.js';`],
  [`${store}/log`, `import '../state/job-table.js';`],
  [`${store}/log`, `import './node-file-system.js';`],
  [`${store}/state/jobs`, `import '../../log/segmented-log.js';`],
  [`${store}/state`, `import type { Stats } from 'node:fs';`],
  [`${store}/engine`, `import { SegmentWriter } from '../log/segment-writer.js';`],
  [`${store}/engine`, `import '../../producer/queue.js';`],
  [`${store}/protocol`, `import '../engine/log-engine.js';`],
  [`${store}/protocol`, `import { calls } from '../engine/engine-calls.js';`],
  [`${store}/host`, `import '../client/log-store-client.js';`],
  [`${store}/client`, `import '../engine/log-engine.js';`],
  [`${store}/processes`, `import '../state/job-table.js';`],
  [`${store}/tools`, `import '../../producer/queue.js';`],
  [`${store}/backup`, `import '../engine/log-engine.js';`],
  [`${store}/backup`, `import '../../runtime/system-clock.js';`],
  [`${store}/backup`, `import './targets/s3-target.js';`],
  [`${store}/backup`, `import './open-backup.js';`],
  [`${store}/backup`, `import '../processes/process-directory.js';`],
  [`${store}/backup`, `import 'node:fs';`],
  [`${store}/backup/targets/directory-target.ts`, `import '../../log/node-file-system.js';`],
  [`${store}/open-log-view.ts`, `import '../producer/queue.js';`],
  [`${store}/view-thread.ts`, `import './tools/repair.js';`],
  [`${store}/bounds.ts`, `import '@holdfast/contract';`],
  [`${core}/index.ts`, `import { systemClock } from './runtime/system-clock.js';`],
  [`${core}/worker`, `await import('../log-store/log/segmented-log.js');`],
  [`${core}/worker`, `import '../runtime/system-clock.js';`],
  [`${core}/worker`, `import '../runtime/async-context.js';`],
  [`${core}/flows/start-flows.ts`, `import type { Limits } from '../log-store/identity.js';`],
  [`${core}/runtime`, `import '../producer/queue.js';`],
  [`${core}/job-files`, `import 'node:fs';`],
  [`${core}/flows`, `import type { Step } from '../steps/step.js';`],
  [`${core}/worker`, `import '../history/series-recorder.js';`],
  [`${core}/new-feature`, `import '../producer/queue.js';`],
  [`${core}/steps`, `import 'node:fs';`],
  [`${core}/steps`, `import '@nestjs/common';`],
  ['bench/cycle.ts', `import type { A } from './cycle.js';`],
];

const allowedImports: Example[] = [
  [`${store}/log`, `import { tryLock } from 'fs-native-extensions';`],
  [`${store}/log`, `import { readFile } from 'node:fs';`],
  ['packages/core/test/log-store/model', `import fastCheck from 'fast-check';`],
  ['packages/core/src/runtime', `import { STORE_LIMITS } from '@holdfast/contract/internal';`],
  ['packages/testing/src/conformance', `import { expect } from 'vitest';`],
  ['packages/nestjs/src/testing', `import { memoryStore } from '@holdfast/testing';`],
  ['packages/nestjs/src/ai', `import { convertToModelMessages } from 'ai';`],
  ['packages/client/src', `import type { UIMessage } from 'ai';`],
  ['packages/contract', `import { defineConfig } from 'vitest/config';`],
  ['apps/dashboard/src', `import type { JobState } from '@holdfast/contract';`],
  ['apps/dashboard/src', `import { useQuery } from '@tanstack/react-query';`],
  ['e2e', `import { installedChromium } from '../scripts/find-chromium.mjs';`],
  [`${store}/engine`, `import type { FileSystem } from '../log/file-system.js';`],
  [`${store}/engine`, `import '../state/job-table.js';`],
  [`${store}/tools`, `import '../log/node-file-system.js';`],
  [`${store}/open-log-store.ts`, `import '../runtime/system-clock.js';`],
  [`${store}/engine-thread.ts`, `import './log/node-file-system.js';`],
  [`${store}/backup/open-backup.ts`, `import './targets/s3-target.js';`],
  [`${store}/internal.ts`, `export { NodeFileSystem } from './log/node-file-system.js';`],
  [`${core}/worker/worker.test.ts`, `import '../log-store/open-log-store.js';`],
  [`${core}/outbox`, `import '../producer/queue.js';`],
];

const statements = (count: number) => 'step();\n'.repeat(count);

const forbiddenCode: Example[] = [
  [`${store}/engine`, 'use(Date.now());'],
  [`${store}/engine`, 'use(new Date());'],
  [`${core}/worker`, 'use(performance.now());'],
  [`${core}/worker`, 'use(Math.random);'],
  [`${store}/state`, 'use(new Date(nowMs));'],
  [`${core}/worker`, 'use(realTime.now());'],
  [`${core}/worker`, 'queueMicrotask(send);'],
  ['packages/sql-store/src', 'process.nextTick(send);'],
  [`${store}/state`, `import { parentPort } from 'node:worker_threads'; use(parentPort);`],
  ['packages/nestjs/src', 'setTimeout(wake, 5);'],
  ['packages/nestjs/src', `import { setTimeout as pause } from 'node:timers/promises'; pause(1);`],
  [`${store}/state`, 'setTimeout(wake, 5);'],
  ['bench', `export class Worker { run() {\n${statements(59)}} }`],
  ['bench', `export function run(\n) {\n/*\n*/\n${statements(56)}}`],
  ['bench', `use(() => {\n${statements(59)}});`],
  ['bench', `export * from './state/job-table.js';`],
  ['bench', `export * as log from '../log/index.js';`],
  ['bench', 'export type Values = any[];'],
];

const allowedCode: Example[] = [
  [`${core}/runtime/system-clock.ts`, 'use(Date.now());'],
  [`${store}/engine`, 'realTime.setTimeout(wake, 5, new Date(nowMs));'],
  [`${store}/state`, 'use(Math.max(1, 2));'],
  ['bench', `export class Worker {\n/** Runs. */\nrun() {\n${statements(58)}} }`],
  ['packages/core/test', `use(() => {\n${statements(59)}});`],
  ['bench', `export * from './job.js';`],
];

it('dependency-cruiser reports exactly the forbidden imports', () => {
  const reported = reportedBy([...forbiddenImports, ...allowedImports], (cwd) => {
    const config = join(root, '.dependency-cruiser.mjs');
    const { summary } = run('tools/tidy/node_modules/.bin/depcruise', ['--config', config, '--output-type=json'], cwd);
    return summary.violations.map(({ from }: { from: string }) => from);
  });
  expect(reported).toEqual(forbiddenImports);
});

it('Biome reports exactly the forbidden code', () => {
  const reported = reportedBy([...forbiddenCode, ...allowedCode], (cwd) => {
    for (const path of ['biome.jsonc', '.gitignore', 'tools/tidy/biome']) {
      cpSync(join(root, path), join(cwd, path), { recursive: true });
    }
    const { diagnostics } = run('node_modules/.bin/biome', ['lint', '--reporter=json'], cwd);
    return diagnostics.map(({ location }: { location: { path: string } }) => location.path);
  });
  expect(reported).toEqual(forbiddenCode);
});

/** Writes the examples and the files that they import to a temporary project. Returns those that `check` reports. */
function reportedBy(examples: readonly Example[], check: (project: string) => string[]): Example[] {
  const project = mkdtempSync(join(tmpdir(), 'holdfast-tidy-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const paths = examples.map(([place, code], index) => {
    const path = place.endsWith('.ts') ? place : `${place}/example-${index}.ts`;
    append(join(project, path), code);
    const imported = /'(\..*)\.js'/.exec(code)?.[1];
    if (imported !== undefined) append(join(project, dirname(path), `${imported}.ts`), '');
    return path;
  });
  const reported = check(project);
  return examples.filter((_, index) => reported.includes(paths[index]!));
}

function append(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  appendFileSync(path, text);
}

function run(program: string, args: readonly string[], cwd: string) {
  const { stdout, stderr } = spawnSync(join(root, program), [...args, '.'], { cwd, encoding: 'utf8' });
  expect(stdout, stderr).toBeTruthy();
  return JSON.parse(stdout);
}
