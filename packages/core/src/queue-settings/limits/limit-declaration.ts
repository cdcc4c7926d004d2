import type { GroupDefaults, LimiterLimits, LimitsByKind, LimitTarget, QueueLimits } from '@holdfast/contract';
import {
  checkedLimits,
  checkObject,
  checkOptions,
  checkText,
  STORE_LIMITS as LIMITS,
  optionsOf,
} from '@holdfast/contract/internal';

/** The limits that an application declares. A part that is omitted stays as it is stored, and `{}` clears it. */
export interface LimitDeclaration {
  /**
   * Limits that several queues share, by name. A queue uses those that it lists in `limits.limiters`.
   * @range Names of at most 100 bytes
   */
  readonly limiters?: Readonly<Record<string, LimiterLimits>> | undefined;
  /** The `limits` and `groups` of each queue, by the queue's name in the store. */
  readonly queues?: Readonly<Record<string, DeclaredQueue>> | undefined;
}

export interface DeclaredQueue {
  /**
   * Limits on all jobs of the queue, across all processes. If you omit it, the stored limits stay, and `{}` removes
   * them.
   * @defaultValue As stored
   */
  readonly limits?: QueueLimits | undefined;
  /**
   * Limits on each of the queue's groups, and whether they are ordered. If you omit it, the stored settings stay, and
   * `{}` removes them.
   * @defaultValue As stored
   */
  readonly groups?: GroupDefaults | undefined;
}

export interface DeclaredTarget {
  readonly target: LimitTarget;
  readonly limits: LimitsByKind[keyof LimitsByKind];
}

/**
 * Validates a declaration and lists its targets. Limiters come first, so that they are stored no later than their
 * queues.
 * @throws InvalidArgumentError naming the field
 */
export function declaredTargets(declaration: LimitDeclaration): DeclaredTarget[] {
  checkOptions(optionsOf('declare', 'the declaration of limits'), declaration, ['limiters', 'queues']);
  const { limiters = {}, queues = {} } = declaration;
  checkObject('limiters', limiters);
  checkObject('queues', queues);
  const targets = Object.entries(limiters).map(([limiter, limits]): DeclaredTarget => {
    checkText('A name in limiters', limiter, LIMITS.limiterNameBytesMax);
    return { target: { kind: 'limiter', limiter }, limits: checkedLimits(`limiters.${limiter}`, 'limiter', limits) };
  });
  for (const [queue, declared] of Object.entries(queues)) {
    checkText('A name in queues', queue, LIMITS.queueNameBytesMax);
    checkOptions(`queues.${queue}`, declared, ['limits', 'groups']);
    for (const [field, kind] of QUEUE_PARTS) {
      const given = declared[field];
      if (given === undefined) continue;
      targets.push({ target: { kind, queue }, limits: checkedLimits(`queues.${queue}.${field}`, kind, given) });
    }
  }
  return targets;
}

const QUEUE_PARTS = [
  ['limits', 'queue'],
  ['groups', 'groups'],
] as const;

/** Runs the validation of `Limits.declare` that needs no store. @throws InvalidArgumentError naming the field */
export function checkLimitDeclaration(declaration: LimitDeclaration): void {
  declaredTargets(declaration);
}
