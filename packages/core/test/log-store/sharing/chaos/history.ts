import type { Enqueued, SettleResult } from '@holdfast/contract';
import type { ChaosEvent, DeliveredJob, EarlierAttempt, EventOf, RequestedJob, SettleKind } from './events.js';

export interface EnqueueCall {
  readonly jobs: readonly RequestedJob[];
  /** Absent if the process was killed before the call returned. */
  results?: readonly Enqueued[];
}

interface SettleCall {
  readonly kind: SettleKind;
  readonly calledAtMs: number;
  /** Absent if the process was killed before the call returned. */
  returned?: { readonly result: SettleResult; readonly atMs: number };
}

export interface Lease extends DeliveredJob {
  readonly process: string;
  readonly receivedAtMs: number;
  /** Infinity for a lease that outlasts the test. */
  readonly expiresAtMs: number;
  readonly ownersEndedBefore: number;
  readonly calls: SettleCall[];
  earlier?: readonly EarlierAttempt[];
}

/** The journals of all processes, arranged by call and by job. */
export class History {
  readonly enqueues = new Map<string, EnqueueCall>();
  /** By job id, in token order. */
  readonly leases = new Map<string, Lease[]>();
  /** By process name. */
  readonly ends = new Map<string, EventOf<'end'>>();
  readonly problems: string[] = [];
  ownersEnded = 0;
  /** Leases that were granted before an owner ended and acked afterwards. */
  leasesKept = 0;
  readonly #byToken = new Map<string, Lease>();

  constructor(events: readonly ChaosEvent[]) {
    for (const event of events.toSorted((a, b) => a.atMs - b.atMs)) this.#add(event);
    for (const leases of this.leases.values()) leases.sort((a, b) => (a.token < b.token ? -1 : 1));
  }

  wasKilled(process: string): boolean {
    return this.ends.get(process)?.how === 'kill';
  }

  #add(event: ChaosEvent): void {
    switch (event.event) {
      case 'enqueue':
        this.enqueues.set(`${event.process} ${event.call}`, { jobs: event.jobs });
        break;
      case 'enqueued':
        this.enqueues.get(`${event.process} ${event.call}`)!.results = event.results;
        break;
      case 'claimed':
        for (const job of event.jobs) this.#addLease(job, event);
        break;
      case 'attempts':
        this.#byToken.get(event.token)!.earlier = event.earlier;
        break;
      case 'settle':
        this.#byToken.get(event.token)!.calls.push({ kind: event.kind, calledAtMs: event.atMs });
        break;
      case 'settled':
        this.#addResult(event);
        break;
      case 'end':
        this.ends.set(event.process, event);
        if (event.isOwner) this.ownersEnded++;
        break;
      case 'problem':
        this.problems.push(`In ${event.process}, ${event.text}`);
    }
  }

  #addLease(job: DeliveredJob, { process, atMs, expiresAtMs = Number.POSITIVE_INFINITY }: EventOf<'claimed'>): void {
    if (this.#byToken.has(job.token)) this.problems.push(`Token ${job.token} was delivered twice.`);
    const lease = { ...job, process, receivedAtMs: atMs, expiresAtMs, ownersEndedBefore: this.ownersEnded, calls: [] };
    this.#byToken.set(job.token, lease);
    this.leases.set(job.id, [...(this.leases.get(job.id) ?? []), lease]);
  }

  #addResult({ token, kind, result, atMs }: EventOf<'settled'>): void {
    const lease = this.#byToken.get(token)!;
    lease.calls.at(-1)!.returned = { result, atMs };
    if (kind === 'ack' && result === 'ok' && lease.ownersEndedBefore < this.ownersEnded) this.leasesKept++;
  }
}
