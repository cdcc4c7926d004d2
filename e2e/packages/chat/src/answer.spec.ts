// Run by the generated application's own unit test setup, Jest or Vitest.
import { answer } from './answer.js';

it('answers with streamChat', async () => {
  expect(await answer()).toBe('Forty-two');
}, 30_000);
