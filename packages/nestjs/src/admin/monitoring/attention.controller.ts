import type { AttentionItem, AttentionResponse, Clock, JobStore } from '@holdfast/contract';
import { Get, Inject, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { AdminReply } from '../http/admin-reply.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { LimitWarnings } from '../limits/limit-warnings.js';
import { QueueSnapshots } from '../queues/queue-snapshots.js';
import { visibleWorkers } from '../queues/visible-queues.js';
import { Redaction } from '../redaction/redaction.js';
import { ScheduleReader } from '../schedules/schedule-reader.js';
import { attentionOf, isIdle, NEW_ERROR_MS } from './attention.js';

/**
 * Longer than the interval between server-sent events, so their snapshots are reused while a dashboard is open. The
 * reported conditions develop over minutes.
 */
const SNAPSHOT_MAX_AGE_MS = 1500;
/** Keeps one kind of item from crowding out the others. `total` still counts the omitted items. */
const ITEMS_PER_KIND_MAX = 50;

/** Lists the problems that need an operator's attention, for the overview page and for alerting scripts. */
@ApiController('attention')
export class AttentionController {
  readonly #store: JobStore;
  readonly #snapshots: QueueSnapshots;
  readonly #redaction: Redaction;
  readonly #schedules: ScheduleReader;
  readonly #limits: LimitWarnings;
  readonly #reply: AdminReply;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    snapshots: QueueSnapshots,
    redaction: Redaction,
    schedules: ScheduleReader,
    limits: LimitWarnings,
    reply: AdminReply,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
  ) {
    this.#store = store;
    this.#snapshots = snapshots;
    this.#redaction = redaction;
    this.#schedules = schedules;
    this.#limits = limits;
    this.#reply = reply;
    this.#clock = clock;
  }

  @Get()
  async list(@Res() response: unknown): Promise<void> {
    const store = this.#store;
    const nowMs = this.#clock.now();
    const [{ shown }, expiries, { droppedRequestIds }, workers = [], errors, scheduleWarnings] = await Promise.all([
      this.#snapshots.shared(SNAPSHOT_MAX_AGE_MS),
      store.leaseExpiries(),
      store.metrics(),
      store.workers?.(),
      store.deadGroups?.({ firstDeadFromMs: Math.max(0, nowMs - NEW_ERROR_MS) }, { limit: ITEMS_PER_KIND_MAX }),
      this.#schedules.warnings(),
    ]);
    const idle = shown.queues.filter((queue) => isIdle(queue, nowMs));
    const [heldGroups, heldQueues] = await Promise.all([
      this.#limits.heldGroups(shown.queues),
      this.#limits.heldQueues(idle, workers, ITEMS_PER_KIND_MAX),
    ]);
    const groups = errors?.groups.map((group) => this.#redaction.group(group)) ?? [];
    const notShown = (errors?.total.value ?? 0) - groups.length;
    const facts = {
      nowMs,
      health: store.health(),
      queues: shown.queues,
      expiries,
      workers: visibleWorkers(workers),
      groups,
      droppedRequestIds,
      scheduleWarnings,
      heldGroups,
      heldQueues,
    };
    const items = attentionOf(facts);
    const total = items.length + notShown;
    this.#reply.json<AttentionResponse>(response, { items: firstOfEachKind(items), total });
  }
}

function firstOfEachKind(items: readonly AttentionItem[]): AttentionItem[] {
  const taken = new Map<AttentionItem['kind'], number>();
  return items.filter(({ kind }) => {
    const nth = (taken.get(kind) ?? 0) + 1;
    taken.set(kind, nth);
    return nth <= ITEMS_PER_KIND_MAX;
  });
}
