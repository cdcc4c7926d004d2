import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  Coordinator,
  type FlowContext,
  Flows,
  Limits,
  type LogStore,
  openLogStore,
  Queue,
  Scheduler,
  Schedules,
  startWorker,
  Worker,
} from '@holdfast/core';
import { HoldfastGatewayModule } from '@holdfast/gateway';
import { HoldfastAdminModule, HoldfastModule, HoldfastWorkers } from '@holdfast/nestjs';
import { SqlStore } from '@holdfast/sql-store';
import { MemoryStore } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { run } from '../packages/command.js';
import { RELEASES } from './release.js';

interface ReleasedError {
  readonly code: string;
  readonly from: string;
  readonly name: string;
  readonly args: readonly unknown[];
}

const require = createRequire(import.meta.url);
const HERE = fileURLToPath(new URL('.', import.meta.url));

/** An object that must have the members of a list in api.json. The other lists are checked against their types. */
const OWNERS: Readonly<Record<string, () => object | Promise<object>>> = {
  Queue: async () => new Queue('mail', { store: await logStore() }),
  Worker: () => Worker.prototype,
  JobStore: logStore,
  LogStore: logStore,
  EntryStore: logStore,
  LimitStore: logStore,
  Limits: () => Limits.prototype,
  Schedules: () => Schedules.prototype,
  Scheduler: () => Scheduler.prototype,
  Flows: () => Flows.prototype,
  Coordinator: () => Coordinator.prototype,
  FlowContext: handlerContext,
  async Batch() {
    const store = await logStore();
    return new Flows({ store }).openBatch({ callback: new Queue('mail', { store }).draft('report', null) });
  },
  HoldfastModule: () => HoldfastModule,
  HoldfastAdminModule: () => HoldfastAdminModule,
  HoldfastGatewayModule: () => HoldfastGatewayModule,
  HoldfastWorkers: () => HoldfastWorkers.prototype,
  MemoryStore: () => MemoryStore.prototype,
  'SqlStore (PostgreSQL, MySQL)': () => SqlStore.prototype,
};

/** Optional members of `JobStore` that the log store has never had. */
const SQL_MEMBERS = ['jobDetails', 'jobInTransaction', 'maxPlanAgeMs'];

describe.each(RELEASES)('the packages of $name', (release) => {
  const errors = release.json<ReleasedError[]>('errors.json');

  it.each(release.names('package'))('%s keeps its entry points', (name, entries) => {
    const { exports = {}, bin = {} } = manifestOf(name);
    const commands = Object.keys(bin).map((command) => `bin ${command}`);
    expect([...Object.keys(exports), ...commands]).toEqual(expect.arrayContaining(entries));
  });

  it.each(release.names('exports'))('%s keeps its exports', async (specifier, names) => {
    const exported = await import(specifier);
    expect(names.filter((name) => exported[name] === undefined)).toEqual([]);
  });

  it.each(release.names('members').filter(([name]) => name in OWNERS))(
    '%s keeps its members',
    async (name, members) => {
      const owner = await OWNERS[name]!();
      const ownerOf = (member: string) =>
        name === 'JobStore' && SQL_MEMBERS.includes(member) ? SqlStore.prototype : owner;
      expect(members.filter((member) => !(member in ownerOf(member)))).toEqual([]);
    },
  );

  it('keep the code of each error class', async () => {
    for (const { code, from, name, args } of errors) {
      const ErrorClass = (await import(from))[name];
      expect(new ErrorClass(...args).code, name).toBe(code);
    }
  });

  it('keep their types', async () => {
    const imports = release
      .names('types')
      .map(
        ([from, names], index) =>
          `import type { ${names.map((name) => `${name} as ${name}${index}`)} } from '${from}';`,
      );
    const members = release
      .names('members')
      .filter(([name]) => !(name in OWNERS))
      .map(([name, keys]) => {
        const [from] = release.names('types').find(([, names]) => names.includes(name))!;
        return `${JSON.stringify(keys)} satisfies (keyof import('${from}').${name})[];`;
      });
    const codes = JSON.stringify(errors.map(({ code }) => code));
    const source = [
      ...imports,
      ...members,
      `${codes} satisfies import('@holdfast/contract').HoldfastErrorCode[];`,
    ].join('\n');
    expect(await typeCheck(source)).toEqual({ code: 0, output: '' });
  });
});

it('the CLI keeps the commands and flags of every release', { timeout: 300_000 }, async () => {
  const cli = binOf('holdfast', 'holdfast');
  const lines = RELEASES.flatMap((release) => release.names('cli')).flatMap(([, names]) => names);
  const usages = [...new Set(lines)].map((line) => line.split(' '));
  for (const command of new Set(usages.map(([first]) => first!))) {
    // The parser rejects an unknown flag even with --help. The 1 is for the flags that take a value.
    const flags = usages.flatMap(([first, flag]) => (first === command && flag !== undefined ? [flag, '1'] : []));
    const args = command.startsWith('--') ? [command] : [command, ...flags, '--help'];
    expect(await run(cli, args, { cwd: HERE }), command).toMatchObject({ code: 0 });
  }
});

async function logStore(): Promise<LogStore> {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const store = await openLogStore({ directory: path, diskReserveBytes: 0 });
  onTestFinished(() => store.close());
  return store;
}

async function handlerContext(): Promise<FlowContext> {
  const store = await logStore();
  await new Flows({ store }).enqueue({ send: new Queue('mail', { store }).draft('send', null) });
  return new Promise((resolve) => {
    const worker = startWorker({ store, queue: 'mail', handler: (_, context) => resolve(context) });
    onTestFinished(() => worker.close());
  });
}

async function typeCheck(source: string) {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  symlinkSync(join(HERE, '..', 'node_modules'), join(path, 'node_modules'), 'junction');
  writeFileSync(join(path, 'program.mts'), source);
  const options = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext'];
  return run(binOf('typescript', 'tsc'), [...options, 'program.mts'], { cwd: path });
}

function manifestPath(name: string): string {
  // The dashboard is installed as a dependency of the Nest package.
  return require.resolve(`${name}/package.json`, { paths: [HERE, require.resolve('@holdfast/nestjs/package.json')] });
}

function manifestOf(name: string): { readonly exports?: object; readonly bin?: Readonly<Record<string, string>> } {
  return JSON.parse(readFileSync(manifestPath(name), 'utf8'));
}

function binOf(name: string, command: string): string {
  return join(dirname(manifestPath(name)), manifestOf(name).bin![command]!);
}
