import { describe, expect, it } from 'vitest';
import { RECORD_HEADER_BYTES, RecordCursor } from '../../log/format/record-codec.js';
import { makeLocation } from '../../log/format/segment-name.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { describeRecord } from './describe-record.js';

const RESULT_AT = 41;

/** Builds an ACK for job 7 byte by byte, because a real store writes a lost result only when the disk is full. */
function ack(resultEncoding: number, result: string): RecordCursor {
  const body = Buffer.concat([Buffer.alloc(RESULT_AT), Buffer.from(result)]);
  body.writeUInt32LE(1, 8);
  body.writeUInt32LE(7, 12);
  body.writeUInt8(resultEncoding, RESULT_AT - 5);
  body.writeUInt32LE(result.length, RESULT_AT - 4);
  const record = new RecordCursor();
  record.buffer = new Uint8Array([...new Uint8Array(RECORD_HEADER_BYTES), ...body]);
  record.view = new DataView(record.buffer.buffer);
  record.view.setUint32(0, body.length, true);
  record.view.setUint8(8, RECORD.ack);
  record.point(0, makeLocation(1, 320));
  return record;
}

describe.each([true, false])('an ACK, with payloads %s', (payload) => {
  it.each([
    ['a lost result', ack(0, '\x01'), { resultLost: true }],
    ['no result', ack(0, ''), {}],
    ['a result of one byte', ack(1, '1'), { resultBytes: 1, result: payload ? '1' : undefined }],
    ['an empty result', ack(1, ''), { resultBytes: 0, result: payload ? '' : undefined }],
  ])('describes %s', (_, record, fields) => {
    const { body } = describeRecord({ tag: 'abcde', payload }, 1, 1, record);
    expect(body.items).toEqual([{ id: 7, job: 'abcde-7', token: expect.any(String), previous: 0, ...fields }]);
  });
});
