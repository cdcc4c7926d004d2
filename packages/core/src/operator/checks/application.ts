import type { PayloadCodec } from '../../codecs/payload-codec.js';
import type { AnySchemas } from '../../codecs/schemas.js';
import type { Queue } from '../../producer/queue.js';

/** What an application knows about its queues and the store does not. Queues are named as in the store. */
export interface Application {
  /** Called for each request, because queues may be registered at any time. */
  queues(): ReadonlyMap<string, { readonly queue: Queue; readonly settings: PayloadSettings }>;
  /** The job names that have a handler of their own. */
  handledNames(queue: string): readonly string[];
}

interface PayloadSettings {
  readonly schemas?: AnySchemas | undefined;
  readonly codec?: PayloadCodec | undefined;
}
