import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { outputOf, run, runProgram } from './command.js';
import { APP_KINDS, dependenciesOf } from './matrix.js';
import { compile, copyExample, install, writeApps } from './small-apps.js';
import { PACKAGES, type Published, packAll } from './tarballs.js';

/** Keep in sync with docs/guides/nestjs.md. quick-start.test.ts covers TypeScript 5. */
const COMMONJS_SETTINGS: readonly { readonly options: string; readonly errors: readonly string[] }[] = [
  { options: '--module nodenext', errors: [] },
  { options: '--module node20', errors: [] },
  { options: '--module commonjs --moduleResolution bundler', errors: [] },
  { options: '--module node16', errors: ['TS1479'] },
  { options: '--module node18', errors: ['TS1479'] },
];
const PUBLISHED_FILE =
  /^package\/(package\.json|LICENSE|README\.md|docs\/.+\.md|dist\/.+\.(c?js|d\.ts|css|html|svg|woff2|txt|br|gz))$/;
const EXAMPLES = readdirSync(fileURLToPath(new URL('../../examples', import.meta.url)), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

let directory: Awaited<ReturnType<typeof temporaryDirectory>>;
let published: readonly Published[];

beforeAll(async () => {
  directory = await temporaryDirectory();
  published = await packAll(join(directory.path, 'tarballs'));
}, 120_000);

afterAll(() => directory.remove());

function binaryOf(name: string, path: string): string {
  return fileURLToPath(new URL(`../node_modules/${name}/${path}`, import.meta.url));
}

function packed(name: string): Published {
  return published.find((one) => one.name === name)!;
}

async function filesOf(name: string): Promise<string[]> {
  const listing = outputOf(await runProgram('tar', ['-tzf', packed(name).tarball], { cwd: directory.path }));
  return listing.trim().split(/\r?\n/);
}

describe('the published packages', () => {
  it.each(PACKAGES)('publint reports no problems in $name', async ({ name }) => {
    const options = ['run', packed(name).tarball, '--strict'];
    const { code, output } = await run(binaryOf('publint', 'src/cli.js'), options, { cwd: directory.path });
    expect(code, output).toBe(0);
    expect(output).toMatch(/All good!/);
  });

  it.each(PACKAGES.filter(({ hasTypes }) => hasTypes))('attw finds the types of $name', async ({ name }) => {
    // The types describe the ES modules, which is also what `require` loads.
    // attw does not know the module-sync condition, so it pairs them with the CommonJS build for Jest.
    const options = [packed(name).tarball, '--profile', 'esm-only', '--ignore-rules', 'false-esm', '--no-emoji'];
    const { code, output } = await run(binaryOf('@arethetypeswrong/cli', 'dist/index.js'), options, {
      cwd: directory.path,
    });
    expect(code, output).toBe(0);
  });

  it.each(PACKAGES)('$name contains no tests or stray files', async ({ name }) => {
    const files = await filesOf(name);
    expect(files.filter((file) => !PUBLISHED_FILE.test(file) || /[./](test|spec)[./]/.test(file))).toEqual([]);
  });

  it('@holdfast/core contains the manual and the changelog', async () => {
    expect(await filesOf('@holdfast/core')).toEqual(
      expect.arrayContaining(['package/docs/guides/retries.md', 'package/docs/CHANGELOG.md']),
    );
  });
});

describe('an application that installs the packed packages', () => {
  let root: string;
  let unreachable: string | undefined;

  beforeAll(async () => {
    root = directory.path;
    writeApps(root, APP_KINDS, published);
    for (const example of EXAMPLES) copyExample(root, example);
    unreachable = await install(root);
  }, 120_000);

  it.for(APP_KINDS)(
    'runs a job, a stream and the dashboard: Nest $nest, $platform, $modules',
    async (kind, context) => {
      context.skip(unreachable !== undefined, unreachable);
      const app = join(root, 'apps', kind.name);
      const compiled = await compile(app);
      expect(compiled.code, compiled.output).toBe(0);
      const { code, output } = await run(join(app, 'dist', 'main.js'), [], { cwd: app });
      console.log(`Node ${process.version}, ${kind.modules}: ${JSON.stringify(dependenciesOf(kind))}`);
      expect(code, output).toBe(0);
      expect(JSON.parse(output.trim().split('\n').at(-1)!)).toEqual({
        result: 42,
        oversized: 413,
        page: 200,
        script: 200,
      });
      const streamed = outputOf(await run(join(app, 'dist', 'stream.js'), [], { cwd: app, timeoutMs: 30_000 }));
      expect(JSON.parse(streamed)).toEqual({ values: ['word'], encoding: null, origin: '*', cookie: 'seen=yes' });
    },
  );

  it.for(COMMONJS_SETTINGS)(
    'compiles to CommonJS as docs/guides/nestjs.md says: $options',
    async (setting, context) => {
      context.skip(unreachable !== undefined, unreachable);
      const { options, errors } = setting;
      const app = join(root, 'apps', 'nest11-express-commonjs');
      const { code, output } = await compile(app, '--noEmit', ...options.split(' '));
      expect([...new Set(output.match(/TS\d+/g))], output).toEqual(errors);
      expect(code === 0).toBe(errors.length === 0);
    },
  );

  it.for(EXAMPLES)('compiles as a copy of the example %s', async (example, context) => {
    context.skip(unreachable !== undefined, unreachable);
    const { code, output } = await compile(join(root, 'apps', `example-${example}`));
    expect(code, output).toBe(0);
  });
});
