import { AsyncLocalStorage } from 'node:async_hooks';
import { expect, it } from 'vitest';
import { runInFreshContext } from './async-context.js';

it("separates calls that are already running when the process's first AsyncLocalStorage is entered", async () => {
  const tenant = new AsyncLocalStorage<string>();
  const visit = async (name: string) => {
    await null;
    const inherited = tenant.getStore();
    tenant.enterWith(name);
    return inherited;
  };
  const calls = ['acme', 'globex'].map((name) => runInFreshContext(() => visit(name)));
  expect(await Promise.all(calls)).toEqual([undefined, undefined]);
});
