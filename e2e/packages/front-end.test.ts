import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { sendStream } from '@holdfast/nestjs';
import { chromium } from '@playwright/test';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import browserConfig from '../playwright.config.js';
import { commitCheckout } from './clone.js';
import { registryProblem, runProgram } from './command.js';
import { NPM, pinned, UserProject, YARN } from './user-project.js';

const SOURCES = join(import.meta.dirname, 'front-end');
const SETUPS = [
  { source: 'tarballs', tool: NPM },
  { source: 'tarballs', tool: 'pnpm' },
  { source: 'tarballs', tool: YARN },
  { source: 'git', tool: NPM },
] as const;
/** As in Vite's templates. Node's types are not installed. */
const TSC = 'node_modules/.bin/tsc --noEmit --strict --module esnext --moduleResolution bundler --target es2023';

let clone: string;

beforeAll(async () => {
  const { path, remove } = await temporaryDirectory();
  clone = path;
  await commitCheckout(clone);
  return remove;
});

/** Serves the project's build, and at /stream a job that streams the second half of its answer after `resume`. */
async function serve(folder: string, resume: Promise<void>): Promise<string> {
  const store = await openLogStore({ directory: join(folder, '..', 'queue') });
  onTestFinished(() => store.close());
  const worker = startWorker({
    store,
    queue: 'answers',
    async handler(_job, { stream }) {
      stream('Half ');
      await resume;
      stream('and half');
    },
  });
  onTestFinished(() => worker.close());
  const answers = new Queue('answers', { store });
  const { id } = await answers.enqueue('answer', null);
  const server = createServer(({ url = '' }, response) => {
    if (url.startsWith('/stream')) sendStream(response, answers, id);
    else if (url === '/') response.end(readFileSync(join(folder, 'dist', 'index.html')));
    else if (!url.endsWith('.js')) response.writeHead(404).end();
    else response.setHeader('content-type', 'text/javascript').end(readFileSync(join(folder, 'dist', url)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

describe.each(SETUPS)('a Vite project, from $source with $tool', { timeout: 300_000 }, ({ source, tool }) => {
  const [packageManager, version] = tool.split('@') as [string, string?];
  let project: UserProject;
  let unreachable: string | undefined;

  beforeAll(async () => {
    const { path, remove } = await temporaryDirectory();
    project = new UserProject(join(path, 'site'));
    return remove;
  });

  beforeAll(async () => {
    const { folder } = project;
    cpSync(SOURCES, folder, { recursive: true });
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'site', private: true, type: 'module' }));
    unreachable = registryProblem(await runProgram('npm', ['view', pinned('vite'), 'version'], { cwd: folder }));
    if (unreachable !== undefined) return;
    if (version !== undefined) await project.useTool(tool);
    await project.shell(`${packageManager} add -D ${pinned('vite', 'typescript')}`);
    if (source === 'tarballs') return void (await project.installFrom(clone, '--omit server'));
    await project.installFromGit(clone);
    await project.shell(`sed -i 's|@holdfast/client|@holdfast/nestjs/packages/client|' src/*.ts`);
  }, 600_000);

  beforeEach((context) => context.skip(unreachable !== undefined, unreachable));

  it('has valid types for follow without the AI SDK', async () => {
    expect(await project.shell(`${TSC} src/main.ts`)).toBe('');
  });

  it('builds a page that follows a job in Chromium', async () => {
    await project.shell('node_modules/.bin/vite build');
    const browser = await chromium.launch(browserConfig.use?.launchOptions);
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    const resume = Promise.withResolvers<void>();
    await page.goto(await serve(project.folder, resume.promise));
    await expect.poll(() => page.textContent('output')).toBe('running: Half ');
    resume.resolve();
    await expect.poll(() => page.textContent('output')).toBe('completed: Half and half');
  });

  if (source === 'tarballs') {
    it('has only the client, also after an upgrade in a project with an older AI SDK', async () => {
      await project.shell(`${packageManager} add ai@6.0.359 ${pinned('zod')}`);
      expect(await project.installFrom(clone)).toContain('Omitted: server.');
      expect(readdirSync(join(project.folder, 'vendor', 'holdfast'))).toEqual([expect.stringContaining('-client-')]);
      expect(await project.shell('cat *lock*')).not.toMatch(/nestjs|mysql/);
    });
  }

  it('compiles and bundles createChat with the AI SDK', async () => {
    await project.shell(`${packageManager} add ${pinned('ai', '@ai-sdk/react', 'react', '@types/react', 'zod')}`);
    // The SDK's own declarations need Node's types.
    expect(await project.shell(`${TSC} --skipLibCheck src/answers.ts`)).toBe('');
    writeFileSync(join(project.folder, 'index.html'), '<script type="module" src="/src/answers.ts"></script>');
    await project.shell('node_modules/.bin/vite build');
  });
});
