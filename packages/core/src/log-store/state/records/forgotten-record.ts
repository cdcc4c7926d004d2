import { BodyReader, BodyWriter, type RecordBody } from './record-body.js';

/*
 * FORGOTTEN       completedBelow u64 · cancelledBelow u64 · queue str8
 * FORGOTTEN_DEAD  deadBelow u64 · queue str8 · groupedBelow u64 (only if it differs from deadBelow)
 */

/** A queue's completed and cancelled jobs with an end order below these bounds were deleted by retention. */
export interface Forgotten {
  readonly completedBelow: number;
  readonly cancelledBelow: number;
}

/** A queue's dead jobs with an end order below this bound were deleted by retention. */
export interface ForgottenDead {
  readonly deadBelow: number;
  /** The bound for jobs with a group, if it differs. Retention spares them while they hold their groups. */
  readonly groupedBelow?: number | undefined;
}

export interface RecordPlace {
  readonly location: number;
  readonly recordBytes: number;
}

export function forgottenBodyBytes(queue: Uint8Array): number {
  return 8 + 8 + 1 + queue.length;
}

export function encodeForgotten(
  body: RecordBody,
  { completedBelow, cancelledBelow }: Forgotten,
  queue: Uint8Array,
): void {
  new BodyWriter(body).u64(completedBelow).u64(cancelledBelow).str8(queue);
}

/** @throws RecordError */
export function decodeForgotten(body: RecordBody): Forgotten & { readonly queue: string } {
  const reader = new BodyReader(body);
  const fields = { completedBelow: reader.u64(), cancelledBelow: reader.u64(), queue: reader.str8() };
  reader.end();
  return fields;
}

export function forgottenDeadBodyBytes(queue: Uint8Array, forgotten?: ForgottenDead): number {
  return 8 + 1 + queue.length + (forgotten?.groupedBelow === undefined ? 0 : 8);
}

export function encodeForgottenDead(
  body: RecordBody,
  { deadBelow, groupedBelow }: ForgottenDead,
  queue: Uint8Array,
): void {
  const writer = new BodyWriter(body).u64(deadBelow).str8(queue);
  if (groupedBelow !== undefined) writer.u64(groupedBelow);
}

/** @throws RecordError */
export function decodeForgottenDead(body: RecordBody): ForgottenDead & { readonly queue: string } {
  const reader = new BodyReader(body);
  const fields = {
    deadBelow: reader.u64(),
    queue: reader.str8(),
    ...(reader.left >= 8 && { groupedBelow: reader.u64() }),
  };
  reader.end();
  return fields;
}
