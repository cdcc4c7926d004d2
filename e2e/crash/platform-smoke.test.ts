import { join } from 'node:path';
import { expect, it } from 'vitest';
import { run } from '../packages/command.js';

const APP = join(import.meta.dirname, '..', 'platform', 'app');

it('passes the smoke test that also runs on macOS, Windows and Alpine', { timeout: 300_000 }, async () => {
  const { code, output } = await run(join(APP, 'smoke.mjs'), [], { cwd: APP, timeoutMs: 280_000 });
  expect(code, output).toBe(0);
});
