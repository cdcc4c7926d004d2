const failing = (status) => Object.assign(new Error('Failed'), { response: { status } });
const AT_ONCE = { backoff: { kind: 'fixed', baseMs: 15 } };
let hasShipFailed = false;

export default {
  reject: ({ payload }) => Promise.reject(failing(payload)),
  rejectInStep: ({ payload }, { step }) => step.run('call', () => Promise.reject(failing(payload)), AT_ONCE),
  async *generator() {},
  unawaited: (_, { step }) => void step.run('charge', () => Promise.reject(failing(503)), { maxAttempts: 1 }),
  import: (_, { step }) =>
    step.run(
      'rows',
      ({ cursor = 0, checkpoint }) =>
        cursor === 21 ? cursor : checkpoint(cursor + 1).then(() => Promise.reject(failing(503))),
      AT_ONCE,
    ),
  render: () => 'x'.repeat(300_000),
  mail: async (_, { dependencies }) => (await dependencies()).render.result,
  spawn: async ({ queue }, { step }) => (await step.spawn('all', [{ queue, name: 'render', payload: null }]))[0].result,
  ship() {
    if (hasShipFailed) return;
    hasShipFailed = true;
    throw failing(422);
  },
  async settle(_, { step, dependencies }) {
    const { ship } = await dependencies();
    await step.receive('go', { messages: ['go'], timeoutMs: 60_000 });
    return ship.state;
  },
};
