import type { Payload } from '@holdfast/contract';
import { extrasLength } from '../../bounds.js';
import type { RecordSource } from '../../log/log-record.js';
import { RECORD_HEADER_BYTES } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { CloneOrigin, JobExtras } from '../../state/records/enqueue-options.js';
import {
  decodeCloneOrigin,
  decodeDedupe,
  decodeExtras,
  decodePayload,
  enqueueBodyBytes,
} from '../../state/records/enqueue-record.js';
import { decodeMove } from '../../state/records/move-record.js';
import { type RecordBody, RecordError, readU64 } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { decodingAt } from '../recovery/corrupt-record.js';
import type { EncodedPayloads } from './encoded-payloads.js';
import { PayloadRing } from './payload-ring.js';

/** The payload of a job that also has extras (a timeout, headers, meta or a notice tag). Most jobs have none. */
export class PayloadWithExtras {
  readonly payload: Payload;
  readonly extras: JobExtras;

  constructor(payload: Payload, extras: JobExtras) {
    this.payload = payload;
    this.extras = extras;
  }
}

/**
 * Jobs with longer headers and meta are not cached. Cached extras stay on the heap for up to 131,072 jobs, even after
 * those have ended.
 */
const EXTRAS_LENGTH_MAX = 256;

type Kept = Payload | PayloadWithExtras;

/** Reads job payloads from the log, through a size-limited cache of the newest ones. */
export class Payloads {
  readonly #table: JobTable;
  readonly #log: RecordSource;
  readonly #ring: PayloadRing;
  #taken: { readonly place: number | undefined; readonly encoded: EncodedPayloads } | undefined;

  constructor(table: JobTable, log: RecordSource, bytesMax: number) {
    this.#table = table;
    this.#log = log;
    this.#ring = new PayloadRing(bytesMax);
  }

  /** Caches the payloads of a call. `put` then assigns them to job ids. */
  take(encoded: EncodedPayloads): void {
    this.#taken = { place: this.#ring.take(encoded.all()), encoded };
  }

  /** Assigns the payload at `index` in the current call to a new job. */
  put(id: number, index: number, encoding: number, extras: JobExtras | undefined): void {
    const taken = this.#taken;
    if (taken?.place === undefined || (extras !== undefined && extrasLength(extras) > EXTRAS_LENGTH_MAX)) return;
    const { place, encoded } = taken;
    this.#ring.note(id, place + encoded.starts[index]!, encoding, encoded.isAscii, extras);
  }

  /** Evicts the payload of a job that was replaced. */
  forget(id: number): void {
    this.#ring.forget(id);
  }

  /**
   * Returns the payload, with the job's extras if it has any.
   * @throws LogCorruptError if the record is corrupt
   */
  of(slot: number): Payload | PayloadWithExtras {
    const { columns } = this.#table;
    const id = columns.id[slot]!;
    const payload = this.#ring.payload(id, columns.payloadBytes.at(slot));
    if (payload === undefined) return this.#read(slot, id, decodeKept);
    const extras = this.#ring.extras(id);
    return extras === undefined ? payload : new PayloadWithExtras(payload, extras);
  }

  /** @throws LogCorruptError if the record is corrupt */
  extrasOf(slot: number): JobExtras | undefined {
    return this.#isPlain(slot) ? undefined : extrasIn(this.of(slot));
  }

  /**
   * Returns the job's dedupe key, if it has one.
   * @throws LogCorruptError if the record is corrupt
   */
  keyOf(slot: number): string | undefined {
    if (this.#isPlain(slot)) return undefined;
    return this.#table.keys.keyOf(slot) ?? this.#read(slot, this.#table.columns.id[slot]!, decodeDedupe)?.key;
  }

  /**
   * Returns the job's origin if it is a clone.
   * @throws LogCorruptError if the record is corrupt
   */
  originOf(slot: number): CloneOrigin | undefined {
    return this.#isPlain(slot) ? undefined : this.#read(slot, this.#table.columns.id[slot]!, decodeCloneOrigin);
  }

  /** Whether the size of the job's record proves that it has no options, which saves a disk read. */
  #isPlain(slot: number): boolean {
    const { columns } = this.#table;
    if (columns.wasTransferred(slot)) return false;
    const { template } = this.#table.shapeOf(slot);
    const plainBytes = RECORD_HEADER_BYTES + enqueueBodyBytes(template, columns.payloadBytes.at(slot));
    return columns.enqueueBytes.at(slot) === plainBytes;
  }

  #read<Value>(slot: number, id: number, decode: (body: RecordBody) => Value): Value {
    const { columns } = this.#table;
    const location = columns.enqueueLocation[slot]!;
    const record = this.#log.readRecord(location, columns.enqueueBytes.at(slot));
    return decodingAt(location, () => {
      const body = record.kind === RECORD.move ? decodeMove(record).enqueue : record;
      if (readU64(body.view, body.offset) !== id) throw new RecordError('belongs to another job');
      return decode(body);
    });
  }
}

export function payloadIn(kept: Payload | PayloadWithExtras): Payload {
  return kept instanceof PayloadWithExtras ? kept.payload : kept;
}

export function extrasIn(kept: Payload | PayloadWithExtras): JobExtras | undefined {
  return kept instanceof PayloadWithExtras ? kept.extras : undefined;
}

function decodeKept(body: RecordBody): Kept {
  const payload = decodePayload(body);
  const extras = decodeExtras(body);
  return extras === undefined ? payload : new PayloadWithExtras(payload, extras);
}
