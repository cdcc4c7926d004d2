import type { Finding } from '../finding.js';
import { isPublished, type Manifest, type Member } from '../manifest.js';
import { typeFallbackProblems } from './published-manifests.js';

/**
 * An installation from git is the root package with all published packages inside. So the root must declare their
 * third-party dependencies, and in a form that npm reads: it knows no `catalog:`.
 */
export function gitPackageFindings(
  root: Manifest,
  members: readonly Member[],
  catalog: ReadonlyMap<string, string>,
): Finding[] {
  // The Nest packages and their peers, on which the CLI depends, come from the application.
  const isProvided = (name: string) => name.startsWith('@nestjs/') || root.peerDependencies?.[name] !== undefined;
  const needed = new Map(
    members
      .filter(isPublished)
      .flatMap(({ manifest }) => Object.entries(manifest.dependencies ?? {}))
      .filter(([name, range]) => !range.startsWith('workspace:') && !isProvided(name))
      .map(([name, range]) => [name, range === 'catalog:' ? catalog.get(name) : range]),
  );
  const release = members.find(isPublished)?.manifest.version;
  const entryPoints = Object.keys(members.find(({ manifest }) => manifest.name === root.name)?.manifest.exports ?? {});
  const problems = [
    ...(release === undefined || root.version === `${release}-git` ? [] : [`must have the version ${release}-git`]),
    ...entryPoints
      .filter((path) => path !== './internal' && root.exports?.[path] === undefined)
      .map((path) => `must export ${path}, as the package that it stands in for does`),
    ...typeFallbackProblems(root),
    ...[...needed]
      .filter(([name, version]) => root.dependencies?.[name] !== version)
      .map(([name, version]) => `must have "${name}": "${version}" in dependencies, as a published package does`),
    ...Object.keys(root.dependencies ?? {})
      .filter((name) => !needed.has(name))
      .map((name) => `depends on ${name}, which no published package needs`),
    ...Object.entries(root.devDependencies ?? {})
      .filter(([name, version]) => catalog.has(name) && catalog.get(name) !== version)
      .map(([name]) => `must have "${name}": "${catalog.get(name)}" in devDependencies, the version of the catalog`),
  ];
  return problems.map((message) => ({ path: 'package.json', line: 1, message }));
}
