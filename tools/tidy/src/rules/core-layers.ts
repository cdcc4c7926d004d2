import type { Finding } from '../finding.js';
import { type Import, importedPath, isTest, type SourceFile } from '../source-file.js';

/** Whether a layer may import `target`, which is a path relative to core/src or a module name. */
type LayerRule = (target: string, imported: Import) => boolean;

const source = 'packages/core/src/';
const contract = (target: string) => target === '@holdfast/contract' || target === rules;
const rules = '@holdfast/contract/rules';
/** Any layer may import these files. */
const foundation = new Set(['invariant.js', 'limits.js', 'lru-map.js', 'identity.js', 'writable.js']);
/** The log's public interface within core. */
const logFacade = new Set(['log/segmented-log.js', 'log/frozen-log.js', 'log/log-record.js']);
/** The types of the engine's calls, which the protocol and the client may import. */
const engineCalls = 'engine/engine-calls.js';
/** The client may import the types of the data that it passes to these threads. */
const threadEntries = new Set(['host/engine-thread.js', 'host/view-thread.js']);

/** What each layer may import from outside its own folder. */
const layers: Readonly<Record<string, { readonly may: LayerRule; readonly reason: string }>> = {
  log: {
    may: (target) => !['state', 'engine', 'queue', 'protocol', 'host', 'client'].includes(layerOf(target)),
    reason: 'log/ must not depend on the layers above it',
  },
  state: {
    may: (target) => contract(target) || foundation.has(target),
    reason: 'state/ may import only the contract and the foundation files',
  },
  engine: {
    may: (target, { typeOnly }) =>
      contract(target) ||
      foundation.has(target) ||
      layerOf(target) === 'state' ||
      logFacade.has(target) ||
      (typeOnly && layerOf(target) === 'log') ||
      // For histograms. Another rule forbids using its clock.
      target === 'node:perf_hooks',
    reason: `engine/ may import state/, and values from the log only through ${[...logFacade].join(', ')}`,
  },
  protocol: {
    may: (target, { typeOnly }) =>
      contract(target) ||
      foundation.has(target) ||
      (typeOnly && target === engineCalls) ||
      ['node:crypto', 'node:worker_threads'].includes(target),
    reason: "protocol/ may import only the contract and the engine's call types",
  },
  host: {
    may: (target) =>
      contract(target) ||
      foundation.has(target) ||
      target.startsWith('node:') ||
      ['protocol', 'engine'].includes(layerOf(target)),
    reason: 'host/ may import only the engine, the protocol and the contract',
  },
  client: {
    may: (target, { typeOnly }) =>
      contract(target) ||
      foundation.has(target) ||
      target.startsWith('node:') ||
      target === 'thread-entry.js' ||
      layerOf(target) === 'protocol' ||
      (typeOnly && (target === engineCalls || threadEntries.has(target))),
    reason: 'client/ reaches the engine only through the protocol',
  },
  processes: {
    may: (target) =>
      target.startsWith('node:') || ['log/disk/system-error.js', 'log/locking/file-lock.js'].includes(target),
    reason: 'processes/ handles only the lock files and the socket of a shared directory',
  },
  isolation: {
    may: (target) =>
      contract(target) ||
      foundation.has(target) ||
      target.startsWith('node:') ||
      target === 'thread-entry.js' ||
      layerOf(target) === 'queue',
    reason: 'isolation/ must not depend on a store',
  },
  queue: {
    // Libraries for encoding and validating payloads, and for cron expressions.
    may: (target) =>
      contract(target) ||
      foundation.has(target) ||
      ['devalue', '@standard-schema/spec', 'croner', 'node:util', 'node:crypto'].includes(target),
    reason: 'queue/ works with any store, so it may use only the contract',
  },
  'job-files': {
    may: (target) => contract(target) || ['@holdfast/contract/filter', 'node:buffer', 'node:crypto'].includes(target),
    reason: 'job-files/ works with any store and does no I/O of its own',
  },
  outbox: {
    may: (target) => contract(target) || foundation.has(target) || layerOf(target) === 'queue',
    reason: 'outbox/ works with any store and receives its database connection as an argument',
  },
};

/** The adapters for the real clock, random source and file system. */
const adapters = new Set(['system-clock.js', 'system-random.js', 'log/node-file-system.js']);
/** These files wire the layers together, so the layer rules do not apply to them. */
const compositionRoots = new Set([
  'open-log-store.ts',
  'connect-to-log-store.ts',
  'start-shared-engine.ts',
  'open-in-thread-store.ts',
  'open-log-view.ts',
  'start-worker.ts',
  'start-outbox-relay.ts',
  'start-scheduler.ts',
  'start-flows.ts',
  'host/engine-thread.ts',
  'host/view-thread.ts',
  'isolation/isolate-entry.ts',
]);
/** Entry points may re-export an adapter. */
const entryPoints = new Set(['index.ts', 'log/index.ts']);

export function coreLayerFindings(file: SourceFile): Finding[] {
  if (!file.path.startsWith(source) || isTest(file.path)) return [];
  const name = file.path.slice(source.length);
  return file.imports.flatMap((imported) => {
    const target = targetOf(file, imported);
    const message = adapterProblem(name, target, imported) ?? layerProblem(name, target, imported);
    return message === undefined ? [] : [{ path: file.path, line: imported.line, message }];
  });
}

function adapterProblem(name: string, target: string, { kind }: Import): string | undefined {
  if (!adapters.has(target) || compositionRoots.has(name)) return undefined;
  if (entryPoints.has(name) && kind === 'export') return undefined;
  return `${name} may not import ${target}: only composition roots choose the clock, random source and file system`;
}

function layerProblem(name: string, target: string, imported: Import): string | undefined {
  if (compositionRoots.has(name)) return undefined;
  if (foundation.has(name.replace(/\.ts$/, '.js'))) {
    return foundation.has(target) || target === rules
      ? undefined
      : `${name} may not import ${target}: every layer depends on it`;
  }
  const layer = layerOf(name);
  const rule = layers[layer];
  if (rule === undefined || layerOf(target) === layer || rule.may(target, imported)) return undefined;
  return `${name} may not import ${target}: ${rule.reason}`;
}

function targetOf(file: SourceFile, { specifier }: Import): string {
  const path = importedPath(file, specifier);
  return path?.startsWith(source) ? path.slice(source.length) : specifier;
}

/** Returns the top folder of a path relative to core/src. Empty for files directly in src, and for modules. */
function layerOf(path: string): string {
  return path.includes('/') && !path.startsWith('@') ? path.slice(0, path.indexOf('/')) : '';
}
