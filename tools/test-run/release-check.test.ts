import { expect, it } from 'vitest';
import { releaseProblems } from '../../scripts/release-check.mjs';

const repository = 'https://github.com/owner/holdfast';
const core = { name: '@holdfast/core', version: '1.2.3', repository: `git+${repository}.git` };
const release = { tag: 'v1.2.3', repository, packages: [core], changelog: '# Changelog\n\n## 1.2.3\n\n## 1.2.2\n' };

it('accepts a complete release', () => {
  expect(releaseProblems(release)).toEqual([]);
});

it('rejects a tag that differs from the version', () => {
  expect(releaseProblems({ ...release, tag: 'v1.2.4', changelog: '## 1.2.4\n' })).toEqual([
    '@holdfast/core has the version 1.2.3, but the tag is v1.2.4',
  ]);
});

it('rejects a package that declares another repository', () => {
  expect(releaseProblems({ ...release, repository: 'https://github.com/fork/holdfast' })).toHaveLength(1);
});

it('rejects a release whose changelog has unreleased changes', () => {
  expect(releaseProblems({ ...release, changelog: '## Unreleased\n\n## 1.2.3\n' })).toEqual([
    'CHANGELOG.md begins with the section "Unreleased", but the tag is v1.2.3',
  ]);
});
