import { LogCorruptError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { makeLocation } from '../../log/format/segment-name.js';
import { encodeNote, noteBodyBytes } from '../../state/records/note-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { collectHistory } from './collect-history.js';
import { readHistory } from './history.js';

const ID = 7;
const LOCATION = makeLocation(3, 512);
const READS_MAX = 100;

/** A log that returns the same note for every read, and throws instead of letting a walk loop forever. */
function logOfNote(previous: number) {
  const note = { atMs: 1, id: ID, token: 1, previous, earlier: 0, told: 0, progress: '0.5', lines: [] };
  const buffer = new Uint8Array(noteBodyBytes(note));
  const body = { buffer, view: new DataView(buffer.buffer), offset: 0, bodyBytes: buffer.length };
  encodeNote(body, note);
  let reads = 0;
  const readRecord = (location: number) => {
    if (++reads > READS_MAX) throw new Error('The walk does not end.');
    return { ...body, kind: RECORD.note, flags: 0, location, recordBytes: buffer.length };
  };
  return { readRecord };
}

it.each([
  ['itself', LOCATION],
  ['a later record', LOCATION + 64],
  ['no segment', 512],
])('reports corruption for a history link that points to %s', (_, previous) => {
  for (const follow of [collectHistory, readHistory]) {
    const walk = () => follow(logOfNote(previous), ID, LOCATION);
    expect(walk).toThrow(LogCorruptError);
    expect(walk).toThrow('0000000003.segment');
  }
});
