/** Validation of limits and of the store's calls for them. Each function throws an InvalidArgumentError. */
import { InvalidArgumentError } from '../../errors.js';
import type { Hold } from '../../job-store.js';
import type { GroupsRequest, LimitScope } from '../../limit-store.js';
import type { GroupDefaults, LimitSettings, LimitsByKind, LimitTarget, Rate } from '../../limits.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { parseLimitKey } from '../limiting/limit-keys.js';
import { checkBoolean, checkedActor, checkedMs, checkInteger, checkOneOf, checkText } from './calls.js';
import { checkObject, checkOptions } from './options.js';

type Kind = keyof LimitsByKind;
type AnyLimits = LimitsByKind['queue'] & LimitsByKind['groups'] & LimitsByKind['limiter'];
type Check = (argument: string, value: never) => unknown;

const BOUNDS = ['concurrency', 'rate'] as const;

const DECLARED: { readonly [Of in Kind]: readonly (keyof LimitsByKind[Of])[] } = {
  queue: [...BOUNDS, 'limiters'],
  groups: [...BOUNDS, 'weight', 'ordered', 'onDead'],
  group: [...BOUNDS, 'weight'],
  limiter: [...BOUNDS, 'perGroup'],
};

const CHECKS: Readonly<Record<keyof AnyLimits, Check>> = {
  concurrency: (argument, value: number | null) => (value === null ? null : checkedCount(argument, value)),
  rate: (argument, value: Rate | null) => (value === null ? null : checkedRate(argument, value)),
  weight: (argument, value: number) => checkedCount(argument, value, LIMITS.groupWeightMax),
  limiters: checkedLimiterNames,
  ordered: checkedBoolean,
  perGroup: checkedBoolean,
  onDead: (argument, value: string) => {
    checkOneOf(argument, value, ['hold', 'continue']);
    return value;
  },
};

/** Validates declared limits. Returns a copy without undefined fields, whose JSON is equal for equal limits. */
export function checkedLimits<Of extends Kind>(argument: string, kind: Of, given: LimitsByKind[Of]): LimitsByKind[Of] {
  const limits = checkedFields(argument, given, DECLARED[kind] as readonly (keyof AnyLimits)[]);
  checkOrdering(argument, limits);
  return limits;
}

/** Validates limits that are set at run time. Like `checkedLimits`, but only amounts can be overridden. */
export function checkedOverride(argument: string, kind: Kind, given: LimitsByKind['group']): LimitsByKind['group'] {
  return checkedFields(argument, given, kind === 'group' || kind === 'groups' ? DECLARED.group : BOUNDS);
}

export function checkedLimitTarget(argument: string, target: LimitTarget): LimitTarget {
  return checkedNames(argument, target, {
    queue: ['queue'],
    groups: ['queue'],
    group: ['queue', 'group'],
    limiter: ['limiter'],
  });
}

export function checkedLimitScope(argument: string, scope: LimitScope): LimitScope {
  const isPerGroup = (scope as { readonly group?: string } | undefined)?.group !== undefined;
  const limiter = isPerGroup ? (['limiter', 'group'] as const) : (['limiter'] as const);
  return checkedNames(argument, scope, { queue: ['queue'], group: ['queue', 'group'], limiter });
}

export function checkedLimitScopes(scopes: readonly LimitScope[]): LimitScope[] {
  if (!Array.isArray(scopes) || scopes.length > LIMITS.usageScopesMax) {
    throw new InvalidArgumentError('scopes', scopes, `an array of at most ${LIMITS.usageScopesMax} scopes`);
  }
  return Array.from(scopes, (scope, index) => checkedLimitScope(`scopes[${index}]`, scope));
}

export function checkedGroupsRequest(request: GroupsRequest): Required<GroupsRequest> {
  checkOptions('groups', request, ['queue', 'limit', 'prefix', 'heldByDeadJob']);
  const { queue, limit, prefix = '', heldByDeadJob = false } = request;
  checkText('groups.queue', queue, LIMITS.queueNameBytesMax);
  checkInteger('groups.limit', limit, 1, LIMITS.pageRowsMax);
  if (prefix !== '') checkText('groups.prefix', prefix, LIMITS.groupBytesMax);
  return { queue, limit, prefix, heldByDeadJob: checkedBoolean('groups.heldByDeadJob', heldByDeadJob) };
}

/** Validates the `hold` of an item of `release`. */
export function checkedHold(index: number, hold: Hold): Hold {
  const argument = `release[${index}].hold`;
  checkOptions(argument, hold, ['forMs', 'limiter']);
  const forMs = checkedMs(`${argument}.forMs`, hold.forMs, 0, LIMITS.delayMsMax);
  if (hold.limiter === undefined) return { forMs };
  checkText(`${argument}.limiter`, hold.limiter, LIMITS.limiterNameBytesMax);
  return { forMs, limiter: hold.limiter };
}

/** Parses an entry of `LIMITS_NAMESPACE`. Commits are checked with it, so it accepts every stored entry. */
export function parseLimitEntry(key: string, value: string): { target: LimitTarget; settings: LimitSettings } {
  const target = checkedLimitTarget('The key of a limits entry', parseLimitKey(key) as LimitTarget);
  const argument = `limits[${key}]`;
  const settings = parsedJson(argument, value) as LimitSettings;
  checkOptions(argument, settings, ['declared', 'override', ...(target.kind === 'group' ? ['paused'] : [])]);
  const { declared, override, paused } = settings;
  if (declared !== undefined) checkedLimits(`${argument}.declared`, target.kind, declared);
  if (override !== undefined) {
    checkedActor(override);
    checkedOverride(`${argument}.override`, target.kind, override.limits);
  }
  if (paused !== undefined) {
    checkedActor(paused);
    if (paused.untilMs !== undefined) checkInteger(`${argument}.untilMs`, paused.untilMs, 0, LIMITS.runAtMsMax);
  }
  return { target, settings };
}

function parsedJson(argument: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new InvalidArgumentError(argument, text, 'JSON');
  }
}

function checkedFields(argument: string, given: AnyLimits, names: readonly (keyof AnyLimits)[]): AnyLimits {
  checkOptions(argument, given, names);
  const present = names.filter((name) => given[name] !== undefined);
  return Object.fromEntries(present.map((name) => [name, CHECKS[name](`${argument}.${name}`, given[name] as never)]));
}

function checkOrdering(argument: string, { ordered, onDead, concurrency }: GroupDefaults): void {
  if (ordered && concurrency !== undefined && concurrency !== 1) {
    throw new InvalidArgumentError(`${argument}.concurrency`, concurrency, '1 or omitted for ordered groups');
  }
  if (!ordered && onDead !== undefined) {
    throw new InvalidArgumentError(`${argument}.onDead`, onDead, 'omitted unless groups are ordered');
  }
}

function checkedRate(argument: string, rate: Rate): Rate {
  checkOptions(argument, rate, ['max', 'perMs', 'spread']);
  const max = checkedCount(`${argument}.max`, rate.max);
  const perMs = checkedMs(`${argument}.perMs`, rate.perMs, 1, LIMITS.delayMsMax);
  const spread = rate.spread !== undefined && checkedBoolean(`${argument}.spread`, rate.spread);
  return spread ? { max, perMs, spread } : { max, perMs };
}

function checkedLimiterNames(argument: string, names: readonly string[]): string[] {
  if (!Array.isArray(names) || names.length > LIMITS.queueLimitersMax) {
    throw new InvalidArgumentError(argument, names, `an array of at most ${LIMITS.queueLimitersMax} limiter names`);
  }
  for (const [index, name] of names.entries()) checkText(`${argument}[${index}]`, name, LIMITS.limiterNameBytesMax);
  return [...new Set<string>(names)].sort();
}

function checkedCount(argument: string, value: number, max: number = LIMITS.limitAmountMax): number {
  checkInteger(argument, value, 1, max);
  return value;
}

function checkedBoolean(argument: string, value: boolean): boolean {
  checkBoolean(argument, value);
  return value;
}

const NAME_BYTES_MAX = {
  queue: LIMITS.queueNameBytesMax,
  group: LIMITS.groupBytesMax,
  limiter: LIMITS.limiterNameBytesMax,
};

/** Validates and copies a target or scope, given the names that each of its kinds has. */
function checkedNames<Named extends LimitTarget | LimitScope>(
  argument: string,
  given: Named,
  namesByKind: Readonly<Record<Named['kind'], readonly (keyof typeof NAME_BYTES_MAX)[]>>,
): Named {
  checkObject(argument, given);
  const kind: Named['kind'] = given.kind;
  checkOneOf(`${argument}.kind`, kind, Object.keys(namesByKind));
  const fields = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined));
  checkOptions(argument, fields, ['kind', ...namesByKind[kind]]);
  for (const name of namesByKind[kind]) checkText(`${argument}.${name}`, fields[name]!, NAME_BYTES_MAX[name]);
  return fields as Named;
}
