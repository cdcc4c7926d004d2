// Checks the Dockerfile and the Compose file of nest-mail without a Docker engine.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { devNull } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { commitCheckout } from '../packages/clone.js';
import { type Ended, outputOf, registryProblem, runProgram } from '../packages/command.js';
import { ROOT } from '../packages/tarballs.js';
import { NodeProcess } from './node-process.js';

const EXAMPLE = join(ROOT, 'examples', 'nest-mail');
const DOCKERFILE = readFileSync(join(EXAMPLE, 'Dockerfile'), 'utf8');
const COMPOSE = process.env.HOLDFAST_TEST_COMPOSE;
const SETTINGS = { DASHBOARD_PASSWORD: 'test-password', SMTP_URL: 'smtp://mail.invalid', DATABASE_URL: '' };
const TIMEOUT_MS = 600_000;

function shell(script: string, cwd: string): Promise<Ended> {
  const env = {
    // Vitest's launcher points NODE_PATH at the workspace's packages.
    NODE_PATH: '',
    npm_config_prefer_offline: 'true',
    npm_config_audit: 'false',
    TURBO_CACHE_DIR: process.env.TURBO_CACHE_DIR ?? join(ROOT, '.turbo', 'cache'),
  };
  return runProgram('sh', ['-ec', script], { cwd, env, timeoutMs: TIMEOUT_MS });
}

/**
 * Runs a stage's COPY instructions and npm commands, with `folder` in place of /app. Its other commands would change
 * this machine.
 */
async function buildStage(stage: string, source: string, folder: string): Promise<void> {
  mkdirSync(folder);
  for (const line of stage.split('\n')) {
    if (line.startsWith('RUN npm ')) outputOf(await shell(line.slice('RUN '.length), folder));
    if (!line.startsWith('COPY ')) continue;
    const paths = line.replace('--from=build /app/', '').split(' ').slice(1);
    const target = paths.pop()!;
    for (const path of paths) {
      const copy = join(folder, target, target.endsWith('/') ? basename(path) : '');
      cpSync(join(source, path), copy, { recursive: true, verbatimSymlinks: true });
    }
  }
}

describe('the example nest-mail', () => {
  it('runs after the commands of its README and its Dockerfile', { timeout: TIMEOUT_MS }, async (context) => {
    const { path, remove } = await temporaryDirectory();
    onTestFinished(remove, TIMEOUT_MS);
    await commitCheckout(join(path, 'clone'));
    const [installation] = /^mkdir \.\.\/mail-shop[^`]+/m.exec(readFileSync(join(EXAMPLE, 'README.md'), 'utf8'))!;
    const unreachable = registryProblem(await shell(installation, join(path, 'clone')));
    context.skip(unreachable !== undefined, unreachable);
    for (const file of ['.gitignore', '.dockerignore']) {
      expect(readFileSync(join(path, 'mail-shop', file), 'utf8')).toMatch(/^data\/$/m);
    }

    const image = join(path, 'image');
    const [, build, runtime] = DOCKERFILE.split(/^FROM /m);
    await buildStage(build!, join(path, 'mail-shop'), join(path, 'build'));
    await buildStage(runtime!, join(path, 'build'), image);
    for (const folder of ['mail-shop', 'build']) rmSync(join(path, folder), { recursive: true });
    expect(existsSync(join(image, 'node_modules', 'typescript'))).toBe(false);

    const environment = {
      ...SETTINGS,
      NODE_PATH: '',
      VITEST: '',
      NODE_ENV: 'production',
      QUEUE_DIRECTORY: join(path, 'queue'),
    };
    const main = /^CMD \["node", "(.+)"\]$/m.exec(DOCKERFILE)![1]!;
    const web = new NodeProcess(main, image, { ...environment, WORKERS: 'false' });
    const worker = new NodeProcess('dist/worker.js', image, environment);
    for (const started of [web, worker]) onTestFinished(() => started.kill());
    const url = await web.waitForLine(/^listening on (\S+)$/);
    await worker.waitForLine(/^waiting for jobs$/);
    const headers = { authorization: `Basic ${btoa(`admin:${SETTINGS.DASHBOARD_PASSWORD}`)}` };
    expect((await fetch(`${url}/admin/queues`, { headers })).status).toBe(200);
    expect((await fetch(`${url}/health`)).status).toBe(200);
    expect(await Promise.all([web.stop(), worker.stop()])).toEqual(['SIGTERM', 'SIGTERM']);
    expect([...web.warnings, ...worker.warnings]).toEqual([]);
    // The README moves the jobs to PostgreSQL with the image's CLI.
    outputOf(await shell('npx --no-install holdfast verify ../queue', image));
  });

  it.for(['', 'postgres://db.invalid/shop'])(
    'gives both services the store of DATABASE_URL=%j',
    async (url, context) => {
      context.skip(COMPOSE === undefined, 'HOLDFAST_TEST_COMPOSE is not set');
      const options = { cwd: EXAMPLE, env: { ...SETTINGS, DATABASE_URL: url } };
      const config = outputOf(await runProgram(COMPOSE!, ['--env-file', devNull, 'config', '--format=json'], options));
      const service = {
        environment: { DATABASE_URL: url },
        stop_grace_period: '30s',
        volumes: [{ type: 'volume', source: 'jobs', target: /QUEUE_DIRECTORY=(\S+)\/queue/.exec(DOCKERFILE)![1] }],
      };
      expect(JSON.parse(config).services).toMatchObject({
        web: { ...service, environment: { DATABASE_URL: url, WORKERS: 'false' } },
        worker: { ...service, command: ['node', 'dist/worker.js'] },
      });
    },
  );
});
