import { expect, it } from 'vitest';
import { builtCheckouts, WORKING_TREE } from './checkout.js';

const context = { temporaryDirectory: () => expect.unreachable('Nothing should be built.') };

it('uses a built checkout as it is', () => {
  expect(builtCheckouts([WORKING_TREE], context)).toEqual([WORKING_TREE]);
});

it.each([
  ['no-such-commit', '"no-such-commit" is neither'],
  ['', '"" is neither'],
  [import.meta.dirname, 'run npm run build in it'],
])('rejects a name that is neither a commit nor a built checkout (%#)', (name, message) => {
  expect(() => builtCheckouts([name], context)).toThrow(message);
});
