import { describe, expect, it } from 'vitest';
import type { Finding } from './finding.js';
import { licenceOf } from './installed-package.js';
import { type Manifest, type Member, membersOf } from './manifest.js';
import { commentLinkFindings } from './rules/comment-links.js';
import { dependencyReasonFindings, licenceFindings } from './rules/dependencies.js';
import { exampleManifestFindings } from './rules/example-manifests.js';
import { markdownAnchorFindings } from './rules/markdown-anchors.js';
import { markdownLinkFindings } from './rules/markdown-links.js';
import { bucketNameFindings, logWordFindings } from './rules/naming.js';
import { publishedManifestFindings } from './rules/published-manifests.js';
import { fileSizeFindings } from './rules/size.js';
import { workflowPinFindings } from './rules/workflow-pins.js';

/** Each rule gets an example that violates it, and must report exactly that line. */
function places(findings: readonly Finding[]): string[] {
  return findings.map(({ path, line }) => `${path}:${line}`);
}

it('allows at most 600 lines in a file', () => {
  const findings = (lines: number) => fileSizeFindings({ path: 'a.ts', text: 'step();\n'.repeat(lines) });
  expect(findings(600)).toEqual([]);
  expect(places(findings(601))).toEqual(['a.ts:601']);
});

describe('names', () => {
  it('finds the word "job" in the log layer', () => {
    const path = 'packages/core/src/log-store/log/format/frame-codec.ts';
    expect(places(logWordFindings({ path, text: '// bytes\n// of a Job\n' }))).toEqual([`${path}:2`]);
    expect(logWordFindings({ path: 'packages/core/src/log-store/state/jobs/job-table.ts', text: '// a job' })).toEqual(
      [],
    );
  });

  it.each(['packages/core/src/utils.ts', 'packages/core/src/helpers/text.ts', 'tools/tidy/src/misc.test.ts'])(
    'rejects the name %s',
    (path) => {
      expect(places(bucketNameFindings({ path, text: '' }))).toEqual([`${path}:1`]);
    },
  );
});

describe('links', () => {
  const paths = new Set(['', 'docs', 'docs/log-format.md', 'README.md']);

  it('finds a broken link', () => {
    const text = 'See [the format](docs/log-format.md#frames).\nSee [this](docs/lost.md) and ![that](lost.png).\n';
    expect(places(markdownLinkFindings({ path: 'README.md', text }, paths))).toEqual(['README.md:2', 'README.md:2']);
  });

  it('resolves links relative to the page, and ignores URLs, anchors and code', () => {
    const text = '[up](../README.md) [web](https://example.com) [here](#a) `[x](y)`\n```\n[x](y)\n```\n[docs](./)\n';
    expect(markdownLinkFindings({ path: 'docs/log-format.md', text }, paths)).toEqual([]);
  });
});

describe('links to headings', () => {
  const page = {
    path: 'docs/workers.md',
    text: '# Workers\n\n## `close()`: how, and when\n\n## Twice\n\n## Twice\n\n```\n# code\n```\n',
  };
  const lines = (text: string) => markdownAnchorFindings([page, { path: 'README.md', text }]).map(({ line }) => line);

  it('finds a missing heading', () => {
    expect(lines('# Top\n[a](docs/workers.md#code)\n[b](#bottom)\n[c](docs/workers.md#twice-2)\n')).toEqual([2, 3, 4]);
  });

  it("uses GitHub's anchor names, and ignores links to unknown pages", () => {
    const links = [
      '#top',
      'docs/workers.md#close-how-and-when',
      'docs/workers.md#twice-1',
      'lost.md#a',
      'https://a.b/#c',
    ];
    expect(lines(`# Top\n${links.map((link) => `[x](${link})`).join('\n')}\n\`[y](#z)\`\n`)).toEqual([]);
  });
});

const repository = { url: 'git+https://example.com/holdfast.git' };
const root = { engines: { node: '>=20' }, license: 'MIT', repository };
const complete: Manifest = {
  name: '@holdfast/core',
  version: '1.2.3',
  description: 'A queue',
  license: 'MIT',
  repository: { ...repository, directory: 'packages/core' },
  type: 'module',
  sideEffects: false,
  engines: { node: '>=20' },
  files: ['dist', '!dist/**/*.map'],
  exports: {
    '.': {
      types: './dist/index.d.ts',
      module: './dist/index.js',
      'module-sync': './dist/index.js',
      require: './dist/cjs/index.cjs',
      default: './dist/index.js',
    },
    './package.json': './package.json',
  },
  typesVersions: { '*': { index: ['./dist/index.d.ts'] } },
  scripts: { prepack: 'node ../../scripts/check-pack.mjs' },
  publishConfig: { access: 'public' },
};

describe('published manifests', () => {
  const messages = (manifest: Manifest, more: readonly Member[] = []) =>
    publishedManifestFindings([{ folder: 'packages/core', manifest }, ...more], root).map(({ message }) => message);

  it('accepts a complete manifest', () => {
    expect(messages(complete)).toEqual([]);
  });

  it.each([
    'version',
    'description',
    'license',
    'repository',
    'type',
    'sideEffects',
    'engines',
    'files',
    'typesVersions',
    'scripts',
    'publishConfig',
  ] as const)('requires %s', (field) => {
    const { [field]: _, ...rest } = complete;
    expect(messages(rest as Manifest)).not.toEqual([]);
  });

  it('lets any version of Node install the browser client', () => {
    expect(messages({ ...complete, name: '@holdfast/client' })).toEqual(['must set engines.node to *']);
  });

  it('finds exports without types, and dependencies that are not published', () => {
    const exports = { ...complete.exports, './log': { default: './dist/log.js' } };
    expect(messages({ ...complete, exports })).toEqual([expect.stringContaining('must export ./log with')]);
    expect(messages({ ...complete, dependencies: { '@holdfast/private': 'workspace:^' } })).toEqual([
      'depends on @holdfast/private, which is not published',
    ]);
    expect(messages({ ...complete, peerDependenciesMeta: { pg: { optional: true } } })).toHaveLength(1);
  });

  it('finds a development tool that a production installation would contain', () => {
    const vitest = { vitest: '>=3.2.0' };
    const optionalPeer = { peerDependencies: vitest, peerDependenciesMeta: { vitest: { optional: true } } };
    const problem = 'must list vitest only in devDependencies, to keep it out of production installations';
    expect(messages({ ...complete, ...optionalPeer })).toEqual([problem]);
    expect(messages({ ...complete, dependencies: vitest })).toEqual([problem]);
    expect(messages({ ...complete, devDependencies: vitest })).toEqual([]);
  });

  it('finds a dependency that could install a second copy of NestJS', () => {
    const nest = { '@nestjs/core': '^11.0.0 || ^12.0.0' };
    expect(messages({ ...complete, dependencies: nest })).toEqual([expect.stringContaining('@nestjs/core as a peer')]);
    expect(messages({ ...complete, peerDependencies: nest })).toEqual([]);
  });

  it('finds a tool that is not private', () => {
    const tool = { folder: 'tools/tidy', manifest: { name: '@holdfast/tidy' } };
    expect(messages(complete, [tool])).toEqual(['is not meant to be published, so it must set "private": true']);
  });

  it('finds a published package with another version', () => {
    const manifest = { ...complete, version: '1.2.4', repository: { ...repository, directory: 'packages/cli' } };
    expect(messages(complete, [{ folder: 'packages/cli', manifest }])).toEqual([
      'must have the version 1.2.3, as the other published packages do',
    ]);
  });
});

describe('the reasons for dependencies', () => {
  const manifest = {
    ...complete,
    dependencies: { zod: 'catalog:', '@holdfast/contract': 'workspace:*' },
    peerDependencies: { rxjs: '^7 || ^8' },
    devDependencies: { react: '19.0.0', vite: '8.0.0' },
  };
  const messages = (...rows: string[]) =>
    dependencyReasonFindings(
      { path: 'CONTRIBUTING.md', text: ['| Dependency | Reason |', '| --- | --- |', ...rows, ''].join('\n') },
      [{ folder: 'packages/core', manifest }],
      () => new Set(['react']),
    ).map(({ message }) => message);

  it('can be shared by several packages', () => {
    expect(messages('| `zod` | Validates. |', '| `react`, `rxjs` | Renders. |')).toEqual([]);
  });

  it('are required for installed, bundled and peer dependencies, and for nothing else', () => {
    expect(messages('| `zod` | |', '| `vite` | Builds. |')).toEqual([
      'gives no reason for the dependency zod',
      'gives no reason for the dependency react',
      'gives no reason for the dependency rxjs',
      'lists vite, which is not a dependency',
    ]);
  });
});

it('finds comments that name a missing page or heading', () => {
  const pages = [
    { path: 'docs/workers.md', text: '# Workers\n## Leases\n' },
    { path: 'packages/core/src/steps/README.md', text: '# Steps\n' },
  ];
  const text = [
    '/** See docs/workers.md#leases and steps/README.md. */',
    '// See docs/workers.md#crashes.',
    ' * (docs/lost.md)',
    "const page = 'docs/lost.md';",
  ].join('\n');
  expect(places(commentLinkFindings([{ path: 'a.ts', text }], pages))).toEqual(['a.ts:2', 'a.ts:3']);
});

describe('licences', () => {
  it('are read from every form that npm has supported', () => {
    expect(licenceOf({ license: 'MIT' })).toBe('MIT');
    expect(licenceOf({ license: { type: 'ISC' } })).toBe('ISC');
    expect(licenceOf({ licenses: [{ type: 'MIT' }, { type: 'Apache-2.0' }] })).toBe('MIT OR Apache-2.0');
    expect([licenceOf({}), licenceOf({ license: '' }), licenceOf({ licenses: [{}] })]).toEqual(
      Array(3).fill('unknown'),
    );
  });

  it('must be permissive in both installed and bundled dependencies', () => {
    const member = {
      folder: 'packages/core',
      manifest: { ...complete, dependencies: { zod: '4' }, devDependencies: { react: '19', vite: '8' } },
    };
    const facts = { runsOnInstall: false, needs: [] };
    const found = (licence: string) =>
      licenceFindings(
        [member],
        (_, name) => [{ name: `${name}-part`, licence, ...facts }],
        () => new Set(['react']),
      );
    expect([...found('MIT'), ...found('GPL-3.0 OR ISC')]).toEqual([]);
    expect(found('GPL-3.0')).toHaveLength(2);
    expect(found('unknown').map(({ message }) => message)).toEqual([
      'depends on zod-part, whose licence is unknown',
      'depends on react-part, whose licence is unknown',
    ]);
  });
});

describe('example manifests', () => {
  const found = (dependencies: Record<string, string>) =>
    exampleManifestFindings(
      membersOf([
        { path: 'packages/core/package.json', text: JSON.stringify(complete) },
        { path: 'examples/a/package.json', text: JSON.stringify({ name: 'a', dependencies }) },
      ]),
      new Map([['rxjs', '7.8.2']]),
    ).map(({ message }) => message);

  it('accepts versions that work outside the workspace', () => {
    expect(found({ '@holdfast/core': '^1.2.3', rxjs: '7.8.2', nodemailer: '1.0.0' })).toEqual([]);
  });

  it.each([
    ['@holdfast/core', 'workspace:^'],
    ['@holdfast/core', '^1.2.2'],
    ['rxjs', 'catalog:'],
    ['rxjs', '7.8.1'],
    ['nodemailer', 'latest'],
  ])('rejects %s %s', (name, range) => {
    expect(found({ [name]: range })).toHaveLength(1);
  });
});

it('finds an action that is pinned to a tag, or to a commit without a version comment', () => {
  const commit = '0123456789abcdef0123456789abcdef01234567';
  const uses = (text: string) =>
    workflowPinFindings({ path: '.github/workflows/ci.yml', text: `steps:\n      - uses: ${text}\n` });
  expect(uses(`actions/checkout@${commit} # v4.2.2`)).toEqual([]);
  for (const text of ['actions/checkout@v4', 'actions/checkout@v4 # v4.2.2', `actions/checkout@${commit}`]) {
    expect(places(uses(text))).toEqual(['.github/workflows/ci.yml:2']);
  }
});
