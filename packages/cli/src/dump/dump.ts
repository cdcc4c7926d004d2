import type { FrameHeader, LogRecord, ReadWindow } from '@holdfast/core/log';
import { FRAME_HEADER_BYTES, FRAME_TYPE, makeLocation, RecordCursor, walkRecords } from '@holdfast/core/log';
import { formatId, parseId, storeTag } from '@holdfast/core/records';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import type { DumpCommand } from '../command-line.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { type LogSurvey, type SurveyedSegment, surveyLog } from '../salvage/log-survey.js';
import { type MissingSegments, walkLog } from '../salvage/log-walk.js';
import type { Damage, TornEnd, ValidFrame } from '../salvage/segment-walk.js';
import { findLiveOwner, openSource, ownerText } from '../source/open-source.js';
import { rangeText } from '../terminal/format.js';
import { describeFrame, describeSegment } from './describe-header.js';
import { describeRecord, type RecordView } from './describe-record.js';

/** Prints a log as JSON lines. Output applies backpressure, so memory use is bounded by the largest frame. */
export async function dump(command: DumpCommand, context: CommandContext): Promise<ExitCode> {
  const snapshot = openSource(command.directory);
  try {
    return await new Dump(command, context, chooseSegments(surveyLog(snapshot), command)).run();
  } finally {
    snapshot.close();
  }
}

function chooseSegments(survey: LogSurvey, { segment, fromSeq, directory }: DumpCommand): LogSurvey {
  if (segment !== undefined) {
    const segments = survey.segments.filter(({ number }) => number === segment);
    if (segments.length > 0) return { ...survey, segments };
    const known = survey.segments.map(({ number }) => number);
    const range = known.length === 0 ? 'none' : rangeText(known[0] ?? 0, known.at(-1) ?? 0);
    throw new CommandError(EXIT.usage, `${directory} has no segment ${segment}.`, `Available segments: ${range}.`);
  }
  // Skip the segments that end before the requested frame.
  const first = survey.segments.findIndex(({ end }) => end === undefined || end.lastSeq >= fromSeq);
  return { ...survey, segments: survey.segments.slice(Math.max(0, first)) };
}

class Dump {
  readonly #command: DumpCommand;
  readonly #context: CommandContext;
  readonly #survey: LogSurvey;
  readonly #view: RecordView;
  /** The job number from --job. */
  readonly #job: number | undefined;
  readonly #cursor = new RecordCursor();
  #damaged = false;
  #recordsShown = 0;
  #segmentsBegun = 0;

  constructor(command: DumpCommand, context: CommandContext, survey: LogSurvey) {
    this.#command = command;
    this.#context = context;
    this.#survey = survey;
    const tag = storeTag(survey.newest?.storeId ?? new Uint8Array(16));
    this.#view = { tag, payload: command.payload };
    this.#job = command.job === undefined ? undefined : jobNumber(tag, command.job);
  }

  async run(): Promise<ExitCode> {
    const { out } = this.#context;
    const { events, window } = walkLog(this.#survey);
    for (const [segment, event] of events) {
      if (event.type === 'missing') this.#missing(event);
      else if (segment !== undefined) {
        if (event.type === 'segment') this.#segment(segment);
        else if (event.type === 'frame') await this.#frame(segment, event, window);
        else this.#broken(segment, event);
      }
      await this.#settle();
      if (out.gone) break;
    }
    this.#context.progress.clear();
    await out.flush();
    if (this.#job !== undefined && this.#recordsShown === 0) {
      const job = formatId(this.#view.tag, this.#job);
      this.#context.err.line(`No record of job ${job} was found. Compaction removes the records of deleted jobs.`);
    }
    return this.#damaged ? EXIT.damaged : EXIT.ok;
  }

  /** Clears the progress line first if it shares the terminal with the output. */
  #settle(): Promise<void> {
    const { out, progress } = this.#context;
    return out.settle(out.isTerminal ? () => progress.clear() : undefined);
  }

  #segment(segment: SurveyedSegment): void {
    this.#segmentsBegun++;
    if (segment.headerProblem !== undefined) this.#note(`${segment.name}: ${segment.headerProblem}.`);
    if (this.#job === undefined) this.#context.out.json(describeSegment(segment));
  }

  async #frame(segment: SurveyedSegment, { frame }: ValidFrame, window: ReadWindow): Promise<void> {
    const { header, headerCrc, at } = frame;
    const { out, progress } = this.#context;
    progress.report(`Reading ${segment.name}`, header.offset, segment.bytes);
    if (header.seq < this.#command.fromSeq) return;
    if (this.#job === undefined) out.json(describeFrame(segment.number, header, headerCrc));
    if (header.type !== FRAME_TYPE.records) return;
    this.#cursor.buffer = window.buffer;
    this.#cursor.view = window.view;
    const lines = this.#recordLines(segment, header, at);
    for (const line of lines) {
      out.json(line);
      this.#recordsShown++;
      await this.#settle();
      if (out.gone) return;
    }
  }

  /** Yields one record at a time, because a whole frame can be very large as text. */
  *#recordLines(segment: SurveyedSegment, header: FrameHeader, at: number): Generator<unknown> {
    const cursor = this.#cursor;
    const end = at + FRAME_HEADER_BYTES + header.recordsBytes;
    let start = at + FRAME_HEADER_BYTES;
    for (let index = 0; index < header.recordCount; index++) {
      const location = makeLocation(segment.number, header.offset + start - at);
      let line: unknown;
      const visit = (record: LogRecord) => {
        line = this.#recordLine(segment, header.seq, record);
      };
      walkRecords(cursor, { start, end, count: 1, location }, visit);
      if (line !== undefined) yield line;
      start += cursor.recordBytes;
    }
  }

  #recordLine(segment: SurveyedSegment, seq: number, record: LogRecord): unknown {
    const { head, body } = describeRecord(this.#view, segment.number, seq, record);
    const job = this.#job;
    if (job === undefined || body.id === job) return Object.assign(head, body);
    const items = body.items?.filter(({ id }) => id === job) ?? [];
    return items.length === 0 ? undefined : Object.assign(head, body, { items });
  }

  #broken(segment: SurveyedSegment, event: Damage | TornEnd): void {
    const place = `${segment.name}, byte ${event.offset}: ${event.problem}`;
    if (event.type === 'damage') {
      const { offset, end, problem, firstSeq, lastSeq } = event;
      const line = { type: 'damage', segment: segment.number, offset, bytes: end - offset, problem, firstSeq, lastSeq };
      if (this.#job === undefined) this.#context.out.json(line);
      this.#note(`${place}. ${segment.name} is damaged up to byte ${end}, in data that was already durable.`);
      return;
    }
    const owner = findLiveOwner(this.#command.directory);
    const why =
      owner === undefined ? 'Opening the store will truncate them' : `${ownerText(owner)} and may be writing it`;
    this.#context.err.line(`${place}. The last ${event.bytes} bytes are an incomplete write. ${why}.`);
  }

  #missing({ first, last }: MissingSegments): void {
    // Ignore missing segments that --segment or --from excludes.
    if (this.#segmentsBegun === 0 && this.#command.fromSeq > 0) return;
    if (this.#command.segment !== undefined) return;
    this.#note(`Segment ${last === undefined ? `${first} (and any after it)` : rangeText(first, last)} is missing.`);
  }

  #note(text: string): void {
    this.#damaged = true;
    this.#context.err.line(text);
  }
}

function jobNumber(tag: string, text: string): number {
  const id = /^\d+$/.test(text) ? Number(text) : parseId(tag, text);
  if (id !== undefined && Number.isSafeInteger(id)) return id;
  throw new CommandError(
    EXIT.usage,
    `--job "${text}" is not a job id of this store.`,
    `Its job ids start with ${tag}-. You can also give the job's number in the log.`,
  );
}
