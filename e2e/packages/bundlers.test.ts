import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { type Ended, run } from './command.js';

/** Optional peers of Nest, which it requires only when they are used. */
const NOT_INSTALLED = ['@nestjs/microservices', '@nestjs/websockets'];
/** CommonJS dependencies in an ES module bundle need a `require`. */
const REQUIRE = "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);";

const NEEDS_FILES = {
  'the log store': `
    import { openLogStore } from '@holdfast/core';
    openLogStore({ directory: 'data' });`,
  'isolated handlers': `
    import { createWorker } from '@holdfast/core';
    createWorker({ queue: 'mail', isolation: 'thread', file: '/handlers.js' });`,
  'the dashboard': `
    import { HoldfastAdminModule, HoldfastModule } from '@holdfast/nestjs';
    import { NestFactory } from '@nestjs/core';
    const admin = HoldfastAdminModule.forRoot({ path: '/admin', allowLoopbackInDevelopment: true });
    const store = { open: () => new Promise(() => {}) };
    const imports = [HoldfastModule.forRoot({ store }), admin];
    NestFactory.createApplicationContext({ module: class App {}, imports });`,
};

describe.each(['cjs', 'esm'] as const)('a single-file %s bundle made by esbuild', (format) => {
  async function bundleAndRun(contents: string): Promise<Ended> {
    const directory = await temporaryDirectory();
    onTestFinished(() => directory.remove());
    const outfile = join(directory.path, 'dist', format === 'cjs' ? 'main.cjs' : 'main.mjs');
    await build({
      stdin: { contents, resolveDir: import.meta.dirname },
      bundle: true,
      platform: 'node',
      format,
      external: NOT_INSTALLED,
      banner: { js: format === 'esm' ? REQUIRE : '' },
      outfile,
      logLevel: 'silent',
    });
    // Vitest's launcher points NODE_PATH at the workspace's packages.
    return run(outfile, [], { cwd: directory.path, env: { NODE_PATH: '' } });
  }

  it.each(Object.entries(NEEDS_FILES))('fails with an error that names bundling if it uses %s', async (_, source) => {
    const { code, output } = await bundleAndRun(source);
    expect(output).toMatch(/Error: .* does not support bundling\. Mark "@holdfast\/\*" as external/);
    expect(code).toBe(1);
  });

  it('loads, with one copy of each class for require and import', async () => {
    const source = `
      import { Queue } from '@holdfast/nestjs';
      console.log(Queue === require('@holdfast/core').Queue);`;
    expect(await bundleAndRun(source)).toEqual({ code: 0, output: 'true\n' });
  });
});

it('bundles follow and createChat for a browser in less than 5,000 compressed bytes, without other packages', async () => {
  const contents = `export { follow } from '@holdfast/client'; export { createChat } from '@holdfast/client/ai';`;
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    bundle: true,
    format: 'esm',
    minify: true,
    metafile: true,
    write: false,
  });
  expect(Object.keys(metafile.inputs).filter((path) => !path.includes('packages/client/dist/'))).toEqual(['<stdin>']);
  expect(gzipSync(outputFiles[0]!.contents).length).toBeLessThan(5000);
});
