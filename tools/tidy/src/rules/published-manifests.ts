import { isDeepStrictEqual } from 'node:util';
import type { Finding } from '../finding.js';
import { isPublished, type Manifest, type Member } from '../manifest.js';

const NAME = /^(?:@holdfast\/[a-z-]+|holdfast)$/;
/** In this order, only loaders that cannot require an ES module get CommonJS: see rolldown.commonjs.mjs. */
const CONDITIONS = 'types, module, module-sync, require, default';
/**
 * Applications have these as dev dependencies. Even as an optional peer, npm would keep one in an installation with
 * `--omit=dev`, and would fail if the application has a version outside the range.
 */
const DEVELOPMENT_TOOL = /^(?:vitest|vite|jest|typescript|@nestjs\/(?:cli|testing)|@(?:vitest|jest|types)\/.+)$/;

/** Checks the required fields of published packages, and that all other packages are private. */
export function publishedManifestFindings(
  members: readonly Member[],
  root: Pick<Manifest, 'engines' | 'license' | 'repository'>,
): Finding[] {
  const published = members.filter(isPublished);
  const names = new Set(published.map(({ manifest }) => manifest.name));
  const version = published[0]?.manifest.version;
  return members.flatMap((member) => {
    const problems = isPublished(member)
      ? problemsOf(member, root, names, version)
      : member.manifest.private === true
        ? []
        : ['is not meant to be published, so it must set "private": true'];
    return problems.map((message) => ({ path: `${member.folder}/package.json`, line: 1, message }));
  });
}

function problemsOf(
  { folder, manifest }: Member,
  root: Pick<Manifest, 'engines' | 'license' | 'repository'>,
  published: ReadonlySet<string>,
  version: string | undefined,
): string[] {
  // The client runs in browsers, so it must not restrict the Node that builds a front end. Yarn would fail to install it.
  const node = manifest.name === '@holdfast/client' ? '*' : root.engines?.node;
  const rules: readonly (readonly [boolean, string])[] = [
    [NAME.test(manifest.name), 'must be named holdfast or @holdfast/…'],
    [manifest.version !== undefined, 'has no version'],
    [(manifest.description ?? '') !== '', 'has no description'],
    [manifest.license === root.license, `must have the licence ${root.license}`],
    [manifest.type === 'module', 'must set "type": "module"'],
    [manifest.repository?.url === root.repository?.url, 'must declare the same repository as the root'],
    [!root.repository || manifest.repository?.directory === folder, `must set repository.directory to ${folder}`],
    [manifest.sideEffects !== undefined, 'must declare sideEffects'],
    [manifest.engines?.node === node, `must set engines.node to ${node}`],
    [
      manifest.files?.[0] === 'dist' && manifest.files.includes('!dist/**/*.map'),
      'must publish dist without source maps',
    ],
    [manifest.scripts?.prepack !== undefined, 'must run scripts/check-pack.mjs as its prepack script'],
    [manifest.publishConfig?.access === 'public', 'must set publishConfig.access to public'],
    [manifest.exports?.['./package.json'] !== undefined, 'does not export its package.json'],
    [manifest.version === version, `must have the version ${version}, as the other published packages do`],
  ];
  return [
    ...rules.filter(([kept]) => !kept).map(([, problem]) => problem),
    ...exportProblems(manifest),
    ...typeFallbackProblems(manifest),
    ...dependencyProblems(manifest, published),
  ];
}

function exportProblems({ exports = {} }: Manifest): string[] {
  return Object.entries(exports)
    .filter(([path]) => path !== './package.json' && !path.includes('*'))
    .filter(([path, target]) => !hasConditions(path, target))
    .map(
      ([path]) => `must export ${path} with the conditions ${CONDITIONS}, and the same ES module for all that take one`,
    );
}

function hasConditions(path: string, target: string | Readonly<Record<string, string>>): boolean {
  if (typeof target === 'string') return false;
  const conditions = Object.keys(target).join(', ');
  // It imports Vitest, which cannot be required.
  if (path === './conformance') return conditions === 'types, default';
  return conditions === CONDITIONS && target.module === target.default && target['module-sync'] === target.default;
}

/** With `"module": "commonjs"`, TypeScript 5 ignores `exports`, so `typesVersions` must repeat it. */
export function typeFallbackProblems({ exports = {}, typesVersions }: Manifest): string[] {
  const paths: Record<string, string[]> = {};
  for (const [path, target] of Object.entries(exports)) {
    if (typeof target === 'string' || target.types === undefined) continue;
    paths[path === '.' ? 'index' : path.slice('./'.length)] = [target.types];
  }
  if (isDeepStrictEqual(typesVersions?.['*'] ?? {}, paths)) return [];
  return [`must set "typesVersions": ${JSON.stringify({ '*': paths })}`];
}

function dependencyProblems(manifest: Manifest, published: ReadonlySet<string>): string[] {
  const inside = Object.entries(manifest.dependencies ?? {}).filter(([, range]) => range.startsWith('workspace:'));
  const unlistedPeers = Object.keys(manifest.peerDependenciesMeta ?? {}).filter(
    (name) => manifest.peerDependencies?.[name] === undefined,
  );
  const tools = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }).filter((name) =>
    DEVELOPMENT_TOOL.test(name),
  );
  const nest = Object.keys(manifest.dependencies ?? {}).filter((name) => name.startsWith('@nestjs/'));
  return [
    ...nest.map((name) => `must list ${name} as a peer, because a second copy of NestJS breaks dependency injection`),
    ...tools.map((name) => `must list ${name} only in devDependencies, to keep it out of production installations`),
    ...inside.filter(([name]) => !published.has(name)).map(([name]) => `depends on ${name}, which is not published`),
    ...inside.filter(([, range]) => range !== 'workspace:^').map(([name]) => `must depend on ${name} with workspace:^`),
    ...unlistedPeers.map((name) => `marks ${name} as an optional peer, but does not list it in peerDependencies`),
  ];
}
