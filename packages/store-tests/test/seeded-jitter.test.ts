import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { checkSeededJitter } from '../src/suites/seeded-jitter.js';

const OWNER = `
  import { openLogStore } from '@holdfast/core';
  const store = await openLogStore(JSON.parse(process.argv[1]));
  process.stdin.resume().once('end', () => store.close());
  console.log('open');`;

function newLog() {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-jitter-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return { directory, shared: true, diskReserveBytes: 0, segmentBytes: 64 * 1024 };
}

async function open(log = newLog()) {
  const store = await openLogStore(log);
  onTestFinished(() => store.close());
  return store;
}

it("the seed determines the jitter on the engine's thread", async () => checkSeededJitter(await open()));

it('the seed determines the jitter of an engine in a child process', async () => {
  const log = newLog();
  const owner = spawn(process.execPath, ['--input-type=module', '--eval', OWNER, JSON.stringify(log)], {
    cwd: import.meta.dirname,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(owner, 'exit');
  onTestFinished(async () => {
    owner.stdin.end();
    await exited;
  });
  await once(owner.stdout, 'data');
  await checkSeededJitter(await open(log));
});

it('the seed determines neither store ids nor other random numbers', async () => {
  const storeId = async () => (await (await open()).storage()).storeId;
  expect(await storeId()).not.toBe(await storeId());
  const firstNumber = () => execFileSync(process.execPath, ['--print', 'Math.random()'], { encoding: 'utf8' });
  expect(firstNumber()).not.toBe(firstNumber());
});
