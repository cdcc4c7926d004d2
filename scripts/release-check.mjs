// Checks that a release can be published. Prints each problem and exits with code 1 if there are any.
//   node scripts/release-check.mjs v0.2.0 https://github.com/owner/repository
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './command.mjs';

/**
 * @typedef {object} Release
 * @property {string} tag The git tag being released.
 * @property {string} repository The URL of the repository that publishes.
 * @property {readonly { name: string, version: string, repository: string }[]} packages The published packages.
 * @property {readonly string[]} changesets Changeset files that have not been applied.
 */

/**
 * @param {Release} release
 * @returns {string[]}
 */
export function releaseProblems({ tag, repository, packages, changesets }) {
  const problems = changesets.map(
    (file) => `${file} has not been applied: run \`npm run changeset version\` and commit`,
  );
  for (const { name, version, repository: named } of packages) {
    if (tag !== `v${version}`) problems.push(`${name} has the version ${version}, but the tag is ${tag}`);
    // npm rejects a package whose repository differs from its provenance.
    if (named !== `git+${repository}.git`)
      problems.push(`${name} declares the repository ${named}, but is published from ${repository}`);
  }
  return problems;
}

/** @returns {Pick<Release, 'packages' | 'changesets'>} */
function workspace() {
  const folders = ['packages', 'apps'].flatMap((parent) =>
    readdirSync(join(root, parent)).map((name) => join(parent, name)),
  );
  const manifests = folders.map((folder) => JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')));
  return {
    packages: manifests
      .filter((manifest) => manifest.private !== true)
      .map(({ name, version, repository }) => ({ name, version, repository: repository.url })),
    changesets: readdirSync(join(root, '.changeset')).filter((file) => file.endsWith('.md') && file !== 'README.md'),
  };
}

if (process.argv[1] === import.meta.filename) {
  const [tag = '', repository = ''] = process.argv.slice(2);
  const problems = releaseProblems({ tag, repository, ...workspace() });
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
