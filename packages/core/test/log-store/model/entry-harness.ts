import type { Entry, EntryPage, EntryQuery } from '@holdfast/contract';
import type { CommitOutcome, EngineCommit, EngineWrite } from '../../../src/log-store/engine/engine-calls.js';
import { type Capture, captureIn, type EngineHarness, newCapture, resultOf } from './engine-harness.js';

export const NAMESPACE = 'app';

export function put(key: string, value: string | null, more: Partial<EngineWrite> = {}): EngineWrite {
  return { namespace: NAMESPACE, key, value, jobCount: 0, ...more };
}

export function startCommit(harness: EngineHarness, change: EngineCommit): Capture<CommitOutcome> {
  const result = newCapture<CommitOutcome>();
  harness.engine.commit(change, captureIn(result));
  return result;
}

/** @throws the error of a rejected commit */
export function commit(harness: EngineHarness, change: EngineCommit): CommitOutcome {
  const result = startCommit(harness, change);
  harness.settle();
  return resultOf(result);
}

export function startRead(harness: EngineHarness, query: EntryQuery): Capture<EntryPage> {
  const result = newCapture<EntryPage>();
  harness.engine.entries(query, false, captureIn(result));
  return result;
}

export function read(harness: EngineHarness, query: EntryQuery): EntryPage {
  const result = startRead(harness, query);
  harness.settle();
  return resultOf(result);
}

/** Returns up to 1,000 entries. */
export function allEntries(harness: EngineHarness, namespace = NAMESPACE): readonly Entry[] {
  return read(harness, { namespace, prefix: '', limit: 1000 }).entries;
}
