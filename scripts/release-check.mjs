// Checks that a release can be published. Prints each problem and exits with code 1 if there are any.
//   node scripts/release-check.mjs v1.2.3 https://github.com/owner/repository
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './command.mjs';
import { publishedPackages } from './published-packages.mjs';

/**
 * @typedef {object} Release
 * @property {string} tag The git tag being released.
 * @property {string} repository The URL of the repository that publishes.
 * @property {readonly { name: string, version: string, repository: string | undefined }[]} packages
 * @property {string} changelog The text of CHANGELOG.md.
 */

/**
 * @param {Release} release
 * @returns {string[]}
 */
export function releaseProblems({ tag, repository, packages, changelog }) {
  const problems = [];
  const latest = /^## (.+)$/m.exec(changelog)?.[1];
  if (tag !== `v${latest}`) problems.push(`CHANGELOG.md begins with the section "${latest}", but the tag is ${tag}`);
  for (const { name, version, repository: named } of packages) {
    if (tag !== `v${version}`) problems.push(`${name} has the version ${version}, but the tag is ${tag}`);
    // npm rejects a package whose repository differs from its provenance.
    if (named !== `git+${repository}.git`)
      problems.push(`${name} must set repository.url to git+${repository}.git, but has ${named ?? 'none'}`);
  }
  return problems;
}

/** @returns {Pick<Release, 'packages' | 'changelog'>} */
function workspace() {
  return {
    packages: publishedPackages().map(({ manifest }) => ({ ...manifest, repository: manifest.repository?.url })),
    changelog: readFileSync(join(root, 'CHANGELOG.md'), 'utf8'),
  };
}

if (process.argv[1] === import.meta.filename) {
  const [tag = '', repository = ''] = process.argv.slice(2);
  const problems = releaseProblems({ tag, repository, ...workspace() });
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
