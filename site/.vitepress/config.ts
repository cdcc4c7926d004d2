import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { defineConfig } from 'vitepress';
import { diagrams } from './diagrams.js';
import { ENTRY_POINTS, linksToNames } from './links-to-names.js';
import { linksToPages } from './links-to-pages.js';

const root = join(import.meta.dirname, '../..');
const { version } = JSON.parse(readFileSync(join(root, 'packages/core/package.json'), 'utf8')) as { version: string };

/** Builds the site from the repository's Markdown files in place, so that each page has a single source. */
export default defineConfig({
  title: 'Holdfast',
  description: 'A durable job queue for Node and NestJS that needs no server',
  lang: 'en',
  srcDir: '..',
  outDir: './dist',
  cacheDir: './.vitepress/cache',
  cleanUrls: false,
  // The tutorial links to the reader's own application.
  ignoreDeadLinks: 'localhostLinks',
  srcExclude: ['site/reference/_media/**', '**/.test-results/**', '**/dist/**'],
  rewrites: (page) => page.replace(/^site\/reference\//, 'reference/').replace(/README\.md$/, 'index.md'),
  markdown: {
    config(markdown) {
      markdown.use(linksToPages, root).use(diagrams).use(linksToNames, root);
    },
  },
  // The pages are outside this package, where Vue cannot be resolved.
  vite: {
    plugins: [
      {
        name: 'resolve-vue',
        enforce: 'pre',
        resolveId(id) {
          return /^vue($|\/)/.test(id) ? this.resolve(id, join(root, 'site/package.json')) : undefined;
        },
      },
    ],
  },
  themeConfig: {
    search: { provider: 'local' },
    outline: [2, 3],
    nav: [
      { text: 'Guide', link: '/docs/tutorial' },
      { text: 'Operations', link: '/docs/operations/deployment' },
      { text: 'Reference', link: '/docs/reference/options' },
      { text: 'API', link: '/docs/reference/api' },
      { text: version, link: '/CHANGELOG' },
    ],
    sidebar: {
      '/reference/': [
        { text: 'Names by task', link: '/docs/reference/api' },
        {
          text: 'All exports',
          items: Object.entries(ENTRY_POINTS).map(([name, folder]) => ({
            text: `@holdfast/${name}`,
            link: posix.join('/reference/@holdfast', folder, '/'),
          })),
        },
      ],
      '/': [
        {
          text: 'Start',
          items: [
            { text: 'Introduction', link: '/' },
            { text: 'Tutorial', link: '/docs/tutorial' },
            { text: 'Concepts', link: '/docs/concepts' },
            { text: 'Choosing a store', link: '/docs/choosing-a-store' },
            { text: 'Limitations', link: '/docs/limitations' },
            { text: 'Comparison', link: '/docs/comparison' },
            { text: 'Benchmarks', link: '/docs/benchmarks' },
          ],
        },
        {
          text: 'Guides',
          items: [
            { text: 'Enqueueing jobs', link: '/docs/guides/enqueueing' },
            { text: 'Typed queues', link: '/docs/guides/typed-queues' },
            { text: 'Payloads', link: '/docs/guides/payloads' },
            { text: 'Workers', link: '/docs/guides/workers' },
            { text: 'Isolating handlers', link: '/docs/guides/isolation' },
            { text: 'Retries', link: '/docs/guides/retries' },
            { text: 'Durable steps', link: '/docs/guides/steps' },
            { text: 'Streaming output', link: '/docs/guides/streams' },
            { text: 'AI chat', link: '/docs/guides/chat' },
            { text: 'Limits and groups', link: '/docs/guides/limits' },
            { text: 'Schedules', link: '/docs/guides/schedules' },
            { text: 'Flows and batches', link: '/docs/guides/flows' },
            { text: 'Deduplication', link: '/docs/guides/deduplication' },
            { text: 'Transactions', link: '/docs/guides/transactions' },
            { text: 'NestJS integration', link: '/docs/guides/nestjs' },
            { text: 'Other languages', link: '/docs/guides/gateways' },
            { text: 'Testing', link: '/docs/guides/testing' },
            { text: 'Moving from BullMQ', link: '/docs/guides/moving-from-bullmq' },
          ],
        },
        {
          text: 'Recipes',
          items: [
            { text: 'Transactional outbox', link: '/docs/recipes/outbox' },
            { text: 'Idempotent handlers', link: '/docs/recipes/idempotent-handlers' },
            { text: 'Webhooks', link: '/docs/recipes/webhooks' },
            { text: 'Long jobs', link: '/docs/recipes/long-jobs' },
            { text: 'Live progress', link: '/docs/recipes/live-progress' },
            { text: 'Sentry and pino', link: '/docs/recipes/sentry-and-pino' },
            { text: 'Erasing personal data', link: '/docs/recipes/erasing-personal-data' },
            { text: 'Running until empty', link: '/docs/recipes/run-until-empty' },
            { text: 'Liveness probe', link: '/docs/recipes/liveness-probe' },
            { text: 'Examples', link: '/examples/' },
            { text: 'Demo', link: '/apps/demo/' },
          ],
        },
        {
          text: 'Operations',
          items: [
            { text: 'Deployment', link: '/docs/operations/deployment' },
            { text: 'The log store', link: '/docs/operations/log-store' },
            { text: 'Several processes', link: '/docs/operations/several-processes' },
            { text: 'PostgreSQL', link: '/docs/operations/postgres' },
            { text: 'MySQL and MariaDB', link: '/docs/operations/mysql' },
            { text: 'Schema tools', link: '/docs/operations/schema-tools' },
            { text: 'The dashboard', link: '/docs/operations/dashboard' },
            { text: 'Monitoring', link: '/docs/operations/monitoring' },
            { text: 'Alerts', link: '/docs/operations/alerts' },
            { text: 'Backup and restore', link: '/docs/operations/backup' },
            { text: 'Moving to another store', link: '/docs/operations/moving-stores' },
            { text: 'Importing from BullMQ', link: '/docs/operations/importing-from-bullmq' },
            { text: 'Export and import', link: '/docs/operations/export-import' },
            { text: 'Upgrading', link: '/docs/operations/upgrading' },
            { text: 'Troubleshooting', link: '/docs/operations/troubleshooting' },
          ],
        },
        {
          text: 'Reference',
          items: [
            { text: 'Public API', link: '/docs/reference/api' },
            { text: 'Options', link: '/docs/reference/options' },
            { text: 'Job and context', link: '/docs/reference/handlers' },
            { text: 'Errors', link: '/docs/reference/errors' },
            { text: 'Events', link: '/docs/reference/events' },
            { text: 'CLI', link: '/docs/reference/cli' },
            { text: 'REST API', link: '/docs/reference/rest-api' },
            { text: 'Gateway protocols', link: '/docs/reference/gateways' },
            { text: 'Job lifecycle', link: '/docs/reference/job-lifecycle' },
            { text: 'Log format', link: '/docs/reference/log-format' },
            { text: 'Writing a store', link: '/docs/reference/writing-a-store' },
          ],
        },
        {
          text: 'Project',
          items: [
            { text: 'Changelog', link: '/CHANGELOG' },
            { text: 'Architecture', link: '/ARCHITECTURE' },
            { text: 'Test strategy', link: '/TESTING' },
            { text: 'Security', link: '/SECURITY' },
            { text: 'Contributing', link: '/CONTRIBUTING' },
          ],
        },
      ],
    },
  },
});
