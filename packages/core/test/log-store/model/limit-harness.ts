import type { LimitSettings, LimitTarget } from '@holdfast/contract';
import { LIMITS_NAMESPACE, limitKey } from '@holdfast/contract/internal';
import type { EngineHarness } from './engine-harness.js';
import { commit, put } from './entry-harness.js';

/** `null` deletes the target's settings. */
export function setLimits(harness: EngineHarness, target: LimitTarget, settings: LimitSettings | null): void {
  const value = settings === null ? null : JSON.stringify(settings);
  commit(harness, { writes: [put(limitKey(target), value, { namespace: LIMITS_NAMESPACE })] });
}
