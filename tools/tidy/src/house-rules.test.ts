import { expect, it } from 'vitest';
import { type Finding, formatFinding } from './finding.js';
import { installedWith } from './installed-package.js';
import { catalogOf, isPublished, membersOf } from './manifest.js';
import { isTest, projectFiles, projectPaths, type TextFile } from './project-files.js';
import { commentLinkFindings } from './rules/comment-links.js';
import { dependencyReasonFindings, licenceFindings } from './rules/dependencies.js';
import { exampleManifestFindings } from './rules/example-manifests.js';
import { gitPackageFindings } from './rules/git-package.js';
import { markdownAnchorFindings } from './rules/markdown-anchors.js';
import { markdownLinkFindings } from './rules/markdown-links.js';
import { bucketNameFindings, logWordFindings } from './rules/naming.js';
import { publishedManifestFindings } from './rules/published-manifests.js';
import { fileSizeFindings } from './rules/size.js';
import { workflowPinFindings } from './rules/workflow-pins.js';

const sources = projectFiles(['.ts', '.tsx', '.mjs', '.js']);
const manifests = projectFiles(['package.json']);
const members = membersOf(manifests);
const catalog = catalogOf(fileAt('pnpm-workspace.yaml'));

function fileAt(path: string): TextFile {
  return projectFiles([path]).find((file) => file.path === path) ?? { path, text: '' };
}

/** Everything that the dashboard's sources import is bundled into its build. */
function bundledIn(folder: string): ReadonlySet<string> {
  if (folder !== 'apps/dashboard') return new Set();
  const testing = `${folder}/src/testing/`;
  const shipped = sources.filter(
    ({ path }) => path.startsWith(`${folder}/src/`) && !path.startsWith(testing) && !isTest(path),
  );
  const imports = shipped.flatMap(({ text }) => [...text.matchAll(/(?:from |import[ (])'((?:@[^/']+\/)?[^/']+)/g)]);
  return new Set(imports.map(([, name]) => name!));
}

function expectNone(findings: readonly Finding[]): void {
  expect(findings.map(formatFinding).join('\n')).toBe('');
}

it('the log layer does not mention jobs', () => {
  expectNone(projectFiles(['']).flatMap(logWordFindings));
});

it('files stay within the size limit', () => {
  expectNone(sources.flatMap(fileSizeFindings));
});

it('no file or folder has a catch-all name', () => {
  expectNone(sources.flatMap(bucketNameFindings));
});

it('links in the documentation point to existing files', () => {
  const paths = projectPaths();
  expectNone(projectFiles(['.md']).flatMap((file) => markdownLinkFindings(file, paths)));
});

it('links to headings point to existing headings', () => {
  expectNone(markdownAnchorFindings(projectFiles(['.md'])));
});

it('comments name existing pages and headings', () => {
  expectNone(commentLinkFindings(sources, projectFiles(['.md'])));
});

it('published packages have complete manifests, and the others are private', () => {
  expectNone(publishedManifestFindings(members, JSON.parse(fileAt('package.json').text)));
});

it('the root package declares what an installation from git needs', () => {
  expectNone(gitPackageFindings(JSON.parse(fileAt('package.json').text), members, catalog));
});

it('CONTRIBUTING.md gives a reason for every dependency and peer', () => {
  expectNone(dependencyReasonFindings(fileAt('CONTRIBUTING.md'), members, bundledIn));
});

it('every direct and transitive dependency has a permissive licence', () => {
  expectNone(licenceFindings(members, installedWith, bundledIn));
});

it('no dependency runs an install script', () => {
  const running = members.filter(isPublished).flatMap(({ folder, manifest }) =>
    Object.entries(manifest.dependencies ?? {})
      .filter(([, range]) => !range.startsWith('workspace:'))
      .flatMap(([name]) => installedWith(folder, name))
      .filter(({ runsOnInstall }) => runsOnInstall),
  );
  expect(running.map(({ name }) => name)).toEqual([]);
});

it('the examples depend on the versions that this workspace uses', () => {
  expectNone(exampleManifestFindings(members, catalog));
});

it('workflows pin their actions to commits', () => {
  expectNone(projectFiles(['.yml']).flatMap(workflowPinFindings));
});

it('workflows install micromamba before .ci/run, because the hosted runners do not have it', () => {
  const jobs = projectFiles(['.yml']).flatMap(({ text }) => text.split(/^ +steps:$/m));
  const setups = jobs.flatMap((steps) => /^(.*?)- run: \.ci\/run/s.exec(steps)?.[1] ?? []);
  expect(setups).not.toEqual([]);
  for (const setup of setups) expect(setup).toContain('uses: mamba-org/setup-micromamba@');
});
