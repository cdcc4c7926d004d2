class HttpError extends Error {
  name = 'HttpError';
  toJSON = () => ({ authorization: 'secret' });
}

let runs = 0;

export default async function answer(_, { step, stream }) {
  stream('log', { keep: true });
  await step.run('plan', () => stream({ at: new Date(0) }));
  await step.run('answer', () => {
    stream(`call ${++runs}`);
    if (runs === 1) throw new Error('The model is overloaded.');
  });
  stream(() => {});
  stream({ error: new HttpError('Overloaded') });
  stream('done');
}
