import type { Clock, JobStore } from '@holdfast/contract';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { Coordinator } from '../coordinator/coordinator.js';
import { MemberReads } from '../flows/flow-context.js';
import { parseTag } from '../flows/storage/flow-keys.js';
import { type Membership, SharedServices } from '../runtime/shared-services.js';

interface WorkerParts {
  readonly store: JobStore;
  readonly clock: Clock;
  readonly codec: PayloadCodec;
}

const coordinators = new SharedServices<Coordinator>();

/** What a worker does for flows: it keeps the store's shared coordinator running, and lets handlers read their flow. */
export class WorkerFlows {
  readonly #parts: WorkerParts;
  readonly #onError: (error: unknown) => void;
  #membership: Membership<Coordinator> | undefined;
  #hasRunMembers = false;

  constructor(parts: WorkerParts, onError: (error: unknown) => void) {
    this.#parts = parts;
    this.#onError = onError;
  }

  start(): void {
    const { store, clock } = this.#parts;
    this.#membership ??= coordinators.join(store, () => new Coordinator({ store, clock, unref: true }), this.#onError);
  }

  /** Called when a job with a notice tag starts. */
  begin(noticeTag: string): MemberReads | undefined {
    const { store, codec } = this.#parts;
    const tag = parseTag(noticeTag);
    if (tag === undefined) return undefined;
    this.#hasRunMembers = true;
    return new MemberReads(store, codec, tag);
  }

  /** Handles the notices of the worker's last jobs, which would otherwise wait for the next coordinator. */
  async finish(): Promise<void> {
    if (this.#hasRunMembers) await this.#membership?.service.drain();
  }

  stop(): void {
    this.#membership?.leave();
  }
}
