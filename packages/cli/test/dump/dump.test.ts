import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { run } from '../../src/run.js';
import { codeOf, linesOf, start, textOf } from '../harness/child.js';
import { cutEnd, flipByte, holdfast, jsonLines, Sink, scratchDirectory, segmentsOf } from '../harness/cli.js';
import { makeJobLog } from '../harness/job-log.js';

const GOLDEN = fileURLToPath(new URL('../golden/jobs-v1', import.meta.url));

async function dumpGolden(...options: string[]) {
  const { code, out, err } = await holdfast(['dump', GOLDEN, ...options]);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return jsonLines(out);
}

describe('filtering', () => {
  it('prints one segment', async () => {
    const lines = await dumpGolden('--segment', '2');
    expect(lines[0]).toMatchObject({ type: 'segment', file: '0000000002.segment' });
    expect(new Set(lines.map(({ segment }) => segment))).toEqual(new Set([2]));
    expect(lines).toHaveLength(1 + 10 + 9);
  });

  it('rejects an unknown segment and lists the available ones', async () => {
    const { code, err } = await holdfast(['dump', GOLDEN, '--segment', '9']);
    expect(code).toBe(2);
    expect(err).toContain('has no segment 9.\nAvailable segments: 1 to 3.');
  });

  it('starts at a sequence number', async () => {
    const lines = await dumpGolden('--from', '17');
    expect(lines.filter(({ type }) => type === 'frame').map(({ seq }) => seq)).toEqual([17, 18, 19]);
    expect(lines.filter(({ type }) => type === 'segment').map(({ segment }) => segment)).toEqual([2, 3]);
  });

  it.each(['1hevq-6', '6'])('prints only the records and batch items of job %s', async (job) => {
    const lines = await dumpGolden('--job', job);
    expect(lines.map(({ name }) => name)).toEqual(['ENQUEUE', 'ATTEMPT', 'DEAD', 'REDRIVE']);
    expect(lines[1]?.items).toEqual([expect.objectContaining({ id: 6, job: '1hevq-6', attempt: 1 })]);
  });

  it('reports a job without records on stderr and prints nothing', async () => {
    const { code, out, err } = await holdfast(['dump', GOLDEN, '--job', '1hevq-zz']);
    expect({ code, out }).toEqual({ code: 0, out: '' });
    expect(err).toContain('No record of job 1hevq-zz was found');
  });

  it('rejects a job id from another store', async () => {
    const { code, err } = await holdfast(['dump', GOLDEN, '--job', 'other-6']);
    expect(code).toBe(2);
    expect(err).toContain('Its job ids start with 1hevq-');
  });

  it('omits payloads and results but keeps their sizes', async () => {
    const lines = await dumpGolden('--no-payload');
    const text = JSON.stringify(lines);
    expect(text).not.toContain('"payload":');
    expect(text).not.toContain('payloadBase64');
    expect(text).not.toContain('"result":');
    expect(text).toContain('"resultBytes":13');
    expect(lines.find(({ id }) => id === 2)?.payloadBytes).toBe(29);
  });
});

it('clears the progress line before printing to the same terminal', async () => {
  const directory = join(scratchDirectory(), 'log');
  const store = await openLogStore({ directory });
  const job = { queue: 'mail', name: 'send', payload: 'x'.repeat(1000) };
  for (let frames = 0; frames < 300; frames++) await store.enqueue([job]);
  await store.close();
  const terminal = new Sink(true);
  let nowMs = 0;
  const monotonicMs = () => {
    nowMs += 1000;
    return nowMs;
  };
  const environment = {
    stdout: terminal,
    stderr: terminal,
    env: {},
    now: () => 0,
    monotonicMs,
    stopped: async () => {},
  };
  expect(await run(['dump', directory], environment)).toBe(0);
  expect(terminal.text).toContain('\r\u001b[KReading 0000000001.segment: ');
  expect(terminal.text).not.toContain('%){');
});

describe('control characters', () => {
  const hostile = '\u0007\u001b]0;title\u0007\u009b31m\u2028\u2029\u202e\u2066\u200f\ufeff\u00ad\u{e0041}\r\n';

  it('are escaped in payloads and parse to the same value', async () => {
    const directory = scratchDirectory();
    const store = await openLogStore({ directory });
    await store.enqueue([{ queue: 'mail', name: 'send', payload: hostile }]);
    await store.close();
    const { out } = await holdfast(['dump', directory]);
    expect(out.replaceAll('\n', '')).toMatch(/^[\x20-\x7e]*$/);
    expect(jsonLines(out).find(({ name }) => name === 'ENQUEUE')?.payload).toBe(hostile);
  });

  it('are escaped in paths and options', async () => {
    for (const words of [
      ['verify', hostile],
      ['dump', GOLDEN, '--job', hostile],
      [hostile],
      ['verify', `--${hostile}`],
    ]) {
      const { code, err } = await holdfast(words);
      expect(code).toBeGreaterThan(1);
      expect(err.replaceAll('\n', '')).toMatch(/^[\x20-\x7e]*$/);
    }
  });
});

describe('a damaged log', () => {
  it('is dumped around the damage, which is reported on both streams', async () => {
    const { directory } = await makeJobLog('closed');
    const intact = jsonLines((await holdfast(['dump', directory])).out);
    const [first = ''] = segmentsOf(directory);
    flipByte(first, 20_000);
    const { code, out, err } = await holdfast(['dump', directory]);
    expect(code).toBe(1);
    const lines = jsonLines(out);
    const damage = lines.filter(({ type }) => type === 'damage');
    expect(damage).toHaveLength(1);
    const { offset, bytes, firstSeq, lastSeq } = damage[0] as Record<string, number>;
    expect(firstSeq).toBe(lastSeq);
    expect(err).toContain(`0000000001.segment, byte ${offset}: records do not match their checksum.`);
    expect(err).toContain(`damaged up to byte ${Number(offset) + Number(bytes)}`);
    const rest = intact.filter(({ type, seq }) => type === 'segment' || seq !== firstSeq);
    expect(lines.filter(({ type }) => type !== 'damage')).toEqual(rest);
  });

  it('is dumped up to an incomplete final write', async () => {
    const { directory } = await makeJobLog('killed');
    const last = segmentsOf(directory).at(-1) ?? '';
    cutEnd(last, 20);
    const { code, out, err } = await holdfast(['dump', directory]);
    expect(code).toBe(0);
    expect(jsonLines(out).some(({ type }) => type === 'damage')).toBe(false);
    expect(err).toMatch(
      new RegExp(
        `^${basename(last)}, byte \\d+: a frame (header )?is cut off\\. .* Opening the store will truncate them\\.\n$`,
      ),
    );
  });
});

describe('a log in use', () => {
  it('is dumped in complete lines while another process writes', async () => {
    const directory = join(scratchDirectory(), 'log');
    const writer = start('keep-writing', [directory]);
    await linesOf(writer, 3);
    let lastSeq = 0;
    // Only dumps that find new frames count, because the writer's speed depends on the disk.
    for (let advances = 0; advances < 15;) {
      const { code, out } = await holdfast(['dump', directory, '--no-payload']);
      expect(code).toBe(0);
      const seqs = jsonLines(out).flatMap(({ type, seq }) => (type === 'frame' ? [Number(seq)] : []));
      // Compaction may already have deleted the first segments.
      expect(seqs).toEqual(seqs.map((_, index) => seqs[0]! + index));
      expect(seqs.at(-1)).toBeGreaterThanOrEqual(lastSeq);
      if (seqs.at(-1)! > lastSeq) advances++;
      lastSeq = seqs.at(-1)!;
      await new Promise(setImmediate);
    }
    expect(writer.exitCode).toBe(null);
  });
});

describe('the built command', () => {
  it('exits quietly when its output pipe is closed', async () => {
    const { directory } = await makeJobLog('closed');
    const dump = start('holdfast', ['dump', directory]);
    const reported = textOf(dump.stderr);
    dump.stdout.once('data', () => dump.stdout.destroy());
    expect(await codeOf(dump)).toBe(0);
    expect(await reported).toBe('');
  });

  it('streams a log that is larger than its heap limit', async () => {
    const directory = scratchDirectory();
    const store = await openLogStore({ directory });
    const payload = 'x'.repeat(500_000);
    const jobs = Array.from({ length: 20 }, () => ({ queue: 'mail', name: 'send', payload }));
    for (let index = 0; index < 6; index++) await store.enqueue(jobs);
    await store.close();
    const dump = start('holdfast', ['dump', directory], { NODE_OPTIONS: '--max-old-space-size=48' });
    let bytes = 0;
    for await (const chunk of dump.stdout) bytes += (chunk as Buffer).length;
    expect(await codeOf(dump)).toBe(0);
    expect(bytes).toBeGreaterThan(60_000_000);
  });

  it('prints its version, and points to --help when no command is given', async () => {
    const version = start('holdfast', ['--version']);
    const { version: expected } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
      version: string;
    };
    expect(await textOf(version.stdout)).toBe(`${expected}\n`);
    const bare = start('holdfast', []);
    expect(await textOf(bare.stderr)).toContain('See: holdfast --help');
    expect(await codeOf(bare)).toBe(2);
  });
});
