import type { GroupLimits, Rate } from '@holdfast/contract';
import type { LimitSubject } from './limit-subject.js';
import { limitsText } from './limits-text.js';

/** Whether a limit keeps its inherited value, is removed, or has the value that is typed. */
export type LimitMode = 'inherit' | 'none' | 'custom';

/** The form's fields, as typed. An empty `weight` is inherited. */
export interface LimitDraft {
  readonly concurrencyMode: LimitMode;
  readonly concurrency: string;
  readonly rateMode: LimitMode;
  readonly max: string;
  readonly perSeconds: string;
  readonly spread: boolean;
  readonly weight: string;
}

const COUNT = /^[1-9]\d*$/;
const WEIGHT_MAX = 100;
const text = limitsText.problems;

/** Custom values start from the limits in force. */
export function draftOf({ limits, inherited }: LimitSubject, own: GroupLimits = {}): LimitDraft {
  const rate = limits.rate ?? inherited.rate;
  return {
    concurrencyMode: modeOf(own.concurrency),
    concurrency: String(limits.concurrency ?? inherited.concurrency ?? ''),
    rateMode: modeOf(own.rate),
    max: String(rate?.max ?? ''),
    perSeconds: String((rate?.perMs ?? 1000) / 1000),
    spread: rate?.spread === true,
    weight: String(own.weight ?? ''),
  };
}

/** Takes over a colleague's change from `before` to `current`, except in the limits that the draft changes too. */
export function mergeDraft(
  subject: LimitSubject,
  draft: LimitDraft,
  before: GroupLimits | null,
  current: GroupLimits | null,
): LimitDraft {
  const draftFor = (own: GroupLimits | null) =>
    draftOf({ ...subject, limits: { ...subject.inherited, ...own } }, own ?? {});
  const [base, mine] = [overrideOf(draftFor(before)), overrideOf(draft)];
  const isEdited = (limit: keyof GroupLimits) => JSON.stringify(mine?.[limit]) !== JSON.stringify(base?.[limit]);
  const { concurrencyMode, concurrency, weight, ...rate } = draft;
  return {
    ...draftFor(current),
    ...(isEdited('concurrency') && { concurrencyMode, concurrency }),
    ...(isEdited('rate') && rate),
    ...(isEdited('weight') && { weight }),
  };
}

/** Why the draft cannot be sent yet, or `undefined` if it can. */
export function draftProblem(draft: LimitDraft): string | undefined {
  const weight = draft.weight.trim();
  if (draft.concurrencyMode === 'custom' && !COUNT.test(draft.concurrency.trim())) return text.concurrency;
  if (draft.rateMode === 'custom' && !COUNT.test(draft.max.trim())) return text.max;
  if (draft.rateMode === 'custom' && !(/^\d*\.?\d+$/.test(draft.perSeconds.trim()) && rateOf(draft).perMs >= 1)) {
    return text.period;
  }
  return weight === '' || (COUNT.test(weight) && Number(weight) <= WEIGHT_MAX) ? undefined : text.weight;
}

/** The override that the draft stands for, or `null` if it inherits everything. */
export function overrideOf(draft: LimitDraft): GroupLimits | null {
  const { concurrencyMode, rateMode } = draft;
  const limits = {
    ...(concurrencyMode !== 'inherit' && {
      concurrency: concurrencyMode === 'none' ? null : Number(draft.concurrency),
    }),
    ...(rateMode !== 'inherit' && { rate: rateMode === 'none' ? null : rateOf(draft) }),
    ...(draft.weight.trim() !== '' && { weight: Number(draft.weight) }),
  };
  return Object.keys(limits).length === 0 ? null : limits;
}

function modeOf(value: unknown): LimitMode {
  if (value === undefined) return 'inherit';
  return value === null ? 'none' : 'custom';
}

function rateOf({ max, perSeconds, spread }: LimitDraft): Rate {
  return { max: Number(max), perMs: Math.round(Number(perSeconds) * 1000), ...(spread && { spread }) };
}
