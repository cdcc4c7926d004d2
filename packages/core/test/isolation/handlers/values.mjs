import { inspect } from 'node:util';

/** A value with everything that the codec restores. */
export function sampleOf(codec) {
  const common = { at: new Date(0), big: 2n ** 70n, bytes: Buffer.from('hi') };
  if (codec === 'default') return { ...common, ...JSON.parse('{ "__proto__": { "isAdmin": true } }') };
  const day = Temporal.PlainDate.from('2027-01-31');
  const { buffer } = new Uint8Array([1, 2, 3, 4]);
  const sample = {
    ...common,
    day,
    times: [Temporal.Instant.from('2027-01-31T12:00:00.000000001Z'), day.toZonedDateTime('Europe/Paris')],
    byDay: new Map([[day, new Set([Temporal.Duration.from('PT90M')])]]),
    url: new URL('https://example.org/a?b=c'),
    query: new URLSearchParams('b=c'),
    groups: Object.groupBy([day], ({ year }) => year),
    views: [new Uint16Array(buffer, 2), new DataView(buffer)],
    sparse: Object.assign([], { 3: -0, 4000000000: undefined }),
    pattern: /a/gu,
  };
  return Object.assign(sample, { self: sample });
}

/** Differs if the type, content or sharing of any part differs. */
export function described(value) {
  const hidden = [value.day, value.times, value.byDay?.get(value.day)?.values().toArray()].join();
  const views = value.views?.map((view) => [view.byteOffset, view.buffer === value.views[0].buffer]);
  return inspect({ value, hidden, views }, { depth: null });
}

/** Each handler passes the sample on by one route, and returns what it has seen. A header names the codec. */
export default {
  payload: ({ payload }) => described(payload),
  result: ({ headers }) => sampleOf(headers.codec),
  step: async ({ headers }, { step }) => described(await step.run('load', () => sampleOf(headers.codec))),
  stream: ({ headers }, { stream }) => stream(sampleOf(headers.codec)),
  async message(_, { step }) {
    return described((await step.receive('wait', { messages: ['go'], timeoutMs: 60_000 })).payload);
  },
  async spawn({ headers }, { step }) {
    const child = { queue: headers.codec, payload: sampleOf(headers.codec), headers };
    const [seen, made] = await step.spawn('children', [
      { ...child, name: 'payload' },
      { ...child, name: 'result' },
    ]);
    return [seen.result, described(made.result)];
  },
  dependency: async (_, { dependencies }) => described((await dependencies()).first.result),
  deepStep: ({ payload: levels }, { step }) =>
    step.run('load', () => Array.from({ length: levels }).reduce((link) => ({ link }), {})).then(() => 'stored'),
};
