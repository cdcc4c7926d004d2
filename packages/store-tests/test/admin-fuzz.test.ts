import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { describe, it, onTestFinished } from 'vitest';
import { FUZZ_TEST, fuzzAdminApi } from '../src/suites/admin-fuzz.js';

describe.each([
  { platform: 'Express', Adapter: ExpressAdapter },
  ...(process.env.HOLDFAST_TEST_FULL ? [{ platform: 'Fastify', Adapter: FastifyAdapter }] : []),
])('the log store on $platform', ({ Adapter }) => {
  it(FUZZ_TEST.name, { timeout: FUZZ_TEST.timeoutMs }, async () => {
    const directory = await mkdtemp(join(tmpdir(), 'holdfast-abuse-'));
    onTestFinished(() => rm(directory, { recursive: true, force: true }));
    const store = { location: directory, open: () => openLogStore({ directory }) };
    await fuzzAdminApi({ store, adapter: new Adapter() });
  });
});
