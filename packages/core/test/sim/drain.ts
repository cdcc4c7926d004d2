import { parseToken } from '../../src/log-store/identity.js';
import { noteImplicitTransitions } from './checks/implicit-transitions.js';
import { KEYED_QUEUE } from './checks/key-ledger.js';
import { QUEUES, type SimClients } from './sim-clients.js';
import type { SimProcess } from './sim-process.js';

const ROUNDS_MAX = 400;
const KEYED_ROUNDS = 5;
const REST_ROUNDS = 8;
/** Far more than compaction needs. */
const REST_ROUNDS_MAX = 2000;
/** In smaller segments, headers make up half of the bytes, so compaction never finishes. */
const RESTING_SEGMENT_BYTES = 4000;

/** Checks liveness after the faults stop: with consumers waiting, every job must finish as time passes. */
export function drain(process: SimProcess, clients: SimClients): void {
  const { ledger, world } = process;
  const { checks } = ledger;
  for (const queue of QUEUES) clients.pauseOrResume(process, queue, false);
  turn(process);
  if (world.settings.hasKeys) drainKeyed(process, clients);
  const unended = () =>
    [...ledger.jobs.values()].filter(({ now }) => now.state === 'waiting' || now.state === 'leased');
  let left = unended();
  for (let round = 0; round < ROUNDS_MAX && left.length > 0; round++) {
    if (ledger.openClaims === 0)
      clients.claim(process, { queues: QUEUES, names: undefined, limit: 8, waitMs: 3_600_000 });
    turn(process);
    for (const job of ledger.leased) clients.settleLease(process, job.id, job.token, 'ack');
    turn(process);
    noteImplicitTransitions(process);
    const waitMs = Math.min(...unended().map(({ runAtMs }) => runAtMs - world.clock.now()));
    process.advance(Math.min(Math.max(waitMs, 25), 6 * 3_600_000));
    process.finishSyncs();
    if (process.leasesDue) process.expireLeases();
    left = unended();
  }
  checks.that(
    'liveness',
    left.length === 0,
    () =>
      `${left.length} jobs never finish: job ${left[0]?.id} is ${left[0]?.now.state} in the ledger and ${process.readJob(left[0]!.id)?.state} in the store`,
  );
  checkRest(process);
}

function drainKeyed(process: SimProcess, { keyed }: SimClients): void {
  let left: number[] = [];
  for (let round = 0; round < KEYED_ROUNDS; round++) {
    left = keyed.drainRound(process);
    turn(process);
  }
  process.ledger.checks.that(
    'liveness',
    left.length === 0,
    () => `the deduplicated jobs ${left.join(', ')} never finish`,
  );
}

function turn(process: SimProcess): void {
  process.endTurn();
  process.finishSyncs();
  process.finishSyncs();
}

/** Checks the idle store: its leases match the ledger, and the log's size is proportional to its live data. */
function checkRest(process: SimProcess): void {
  const { segmentBytes } = process.world.settings;
  const isAtWork = () => segmentBytes >= RESTING_SEGMENT_BYTES && process.engine.storage().compaction?.running === true;
  for (let round = 0; round < REST_ROUNDS_MAX && (round < REST_ROUNDS || isAtWork()); round++) {
    process.advance(25);
    process.finishSyncs();
  }
  checkLeases(process);
  const { segments, bytes } = process.engine.storage();
  const live = segments.reduce((sum, { liveBytes }) => sum + (liveBytes ?? 0), 0);
  const isBound = bytes <= 2 * live + 4 * segmentBytes + 4096;
  const { checks } = process.ledger;
  checks.that(
    'bounded log size',
    isBound || segmentBytes < RESTING_SEGMENT_BYTES,
    () => `${bytes} bytes for ${live} live ones in ${segments.length} segments`,
  );
  checks.that(
    'bounded log size',
    !isAtWork(),
    () => `compaction never finishes: ${segments.length} segments, ${bytes} bytes, ${live} live`,
  );
}

/** Checks that the store lists exactly the leases that the ledger considers active. */
export function checkLeases({ engine, ledger }: SimProcess): void {
  const shown = engine
    .leases(1000)
    .filter(({ queue }) => queue !== KEYED_QUEUE)
    .map(({ token }) => parseToken(token));
  const known = ledger.leased.filter(({ openCalls }) => openCalls.length === 0).map(({ token }) => token);
  const missing = known.filter((token) => !shown.includes(token));
  ledger.checks.that('lease time', missing.length === 0, () => `the leases ${missing.join(', ')} ended early`);
  const doubtful =
    ledger.openClaims > 0 ||
    shown.length - known.length <= [...ledger.jobs.values()].filter(({ openCalls }) => openCalls.length > 0).length;
  ledger.checks.that(
    'fencing',
    doubtful || shown.length === known.length,
    () => `${shown.length} leases are live, and ${known.length} are known`,
  );
}
