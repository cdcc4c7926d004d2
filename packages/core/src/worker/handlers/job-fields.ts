/** The optional fields of the jobs that handlers and listeners receive, which have a proxy among their prototypes. */
import type { LeasedJob } from '@holdfast/contract';

/** A subclass defines its fields on the given object. Adding them by assignment would take the proxy's slow path. */
export class FieldsOf {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: the object must not inherit from a class
    return object;
  }
}

export class WithTimeout extends FieldsOf {
  timeoutMs: LeasedJob['timeoutMs'];
}

export class WithGroup extends FieldsOf {
  group: LeasedJob['group'];
}

export class WithHeaders extends FieldsOf {
  headers: LeasedJob['headers'];
}
