import { expect, it } from 'vitest';
import { RunningHooks } from './running-hooks.js';

it('stops waiting although one hook rejects and another never settles', async () => {
  const hooks = new RunningHooks();
  hooks.watch(new Promise(() => {}));
  const failing = hooks.watch(Promise.reject(new Error('no pager')));
  await hooks.ended(0);
  await expect(failing).rejects.toThrow('no pager');
});
