import { LogVersionError } from '@holdfast/contract';
import { DEFAULT_RETENTION } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { RecordCursor } from '../log/format/record-codec.js';
import { makeLocation } from '../log/format/segment-name.js';
import { SKIPPABLE } from '../log/log-record.js';
import { JobTable } from '../state/jobs/job-table.js';
import { RECORD } from '../state/records/record-kinds.js';
import { describeRecord } from './dump/describe-record.js';
import { HistoryWriter } from './repair/history-writer.js';
import { Loss } from './repair/loss.js';
import { EmptySink } from './target/record-sink.js';

const UNKNOWN_KIND = 200;

/** A record with an empty body, which is invalid for every kind. */
function emptyRecord(kind: number, flags = 0): RecordCursor {
  const record = new RecordCursor();
  record.buffer = new Uint8Array(12);
  record.view = new DataView(record.buffer.buffer);
  record.view.setUint8(8, kind);
  record.view.setUint8(9, flags);
  record.point(0, makeLocation(1, 320));
  return record;
}

function rewrite(record: RecordCursor): Loss {
  const loss = new Loss();
  const firstPass = { orphans: [], namedOrders: [], entries: { locations: new Set<number>(), mayBeOutdated: [] } };
  new HistoryWriter(new JobTable(DEFAULT_RETENTION), new EmptySink(1), loss, firstPass).record(record);
  return loss;
}

describe.each(Object.entries(RECORD))('records of kind %s', (_, kind) => {
  it('are decoded by dump', () => {
    const { body } = describeRecord({ tag: 'abcde', payload: true }, 1, 1, emptyRecord(kind));
    expect(body.problem).toBe('the record is shorter than its fields');
  });

  it('are decoded by repair', () => {
    const { leftOut } = rewrite(emptyRecord(kind));
    expect(leftOut).toEqual([
      { file: '0000000001.segment', offset: 320, kind, problem: 'the record is shorter than its fields' },
    ]);
  });
});

describe('an unknown record kind', () => {
  it('is printed undecoded by dump', () => {
    const { head, body } = describeRecord({ tag: 'abcde', payload: true }, 1, 1, emptyRecord(UNKNOWN_KIND));
    expect(JSON.parse(JSON.stringify({ ...head, ...body }))).toEqual({
      type: 'record',
      segment: 1,
      offset: 320,
      seq: 1,
      kind: UNKNOWN_KIND,
      bodyBytes: 0,
      crc: '00000000',
      bodyBase64: '',
    });
  });

  it('is rejected by repair, or skipped and counted if it is marked as skippable', () => {
    expect(() => rewrite(emptyRecord(UNKNOWN_KIND))).toThrow(LogVersionError);
    expect(rewrite(emptyRecord(UNKNOWN_KIND, SKIPPABLE)).skipped.records).toBe(1);
  });
});
