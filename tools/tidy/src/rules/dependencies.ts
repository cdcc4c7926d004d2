import type { Finding } from '../finding.js';
import type { InstalledPackage } from '../installed-package.js';
import { isPublished, type Member } from '../manifest.js';
import type { TextFile } from '../project-files.js';

/** Returns a package's dependency followed by its transitive dependencies. */
export type InstalledWith = (folder: string, name: string) => readonly InstalledPackage[];

/** Returns the development dependencies that are bundled into a package's build. */
export type BundledIn = (folder: string) => ReadonlySet<string>;

const ALLOWED_LICENCE = /^(MIT|ISC|0BSD|BSD-[23]-Clause|Apache-2\.0|Unlicense)$/;
/** It lets any software bundle a font, but is not meant for code. */
const FONT_LICENCE = 'OFL-1.1';
const REASON_TABLE = /^\| Dependency \| Reason \|\n.*\n((?:\|.*\n)+)/m;

/** Checks that the page's table gives a reason for exactly the dependencies, peers and bundled packages. */
export function dependencyReasonFindings(page: TextFile, members: readonly Member[], bundledIn: BundledIn): Finding[] {
  const used = members
    .filter(isPublished)
    .flatMap((member) => [...shippedWith(member, bundledIn), ...thirdParty(member.manifest.peerDependencies)]);
  const rows = REASON_TABLE.exec(page.text)?.[1] ?? '';
  const explained = [...rows.matchAll(/^\| (.+?) \| [^|\s].* \|$/gm)].flatMap(
    ([, names = '']) => names.match(/[^`,\s]+/g) ?? [],
  );
  const messages = [
    ...used.filter((name) => !explained.includes(name)).map((name) => `gives no reason for the dependency ${name}`),
    ...explained.filter((name) => !used.includes(name)).map((name) => `lists ${name}, which is not a dependency`),
  ];
  return [...new Set(messages)].map((message) => ({ path: page.path, line: 1, message }));
}

/** Checks that everything that users install may be redistributed. */
export function licenceFindings(
  members: readonly Member[],
  installedWith: InstalledWith,
  bundledIn: BundledIn,
): Finding[] {
  return members.filter(isPublished).flatMap((member) =>
    shippedWith(member, bundledIn)
      .flatMap((name) => installedWith(member.folder, name))
      .filter(({ licence }) => !licence.split(' OR ').some((choice) => ALLOWED_LICENCE.test(choice)))
      .filter(({ name, licence }) => !(name.startsWith('@fontsource') && licence === FONT_LICENCE))
      .map(({ name, licence }) => ({
        path: `${member.folder}/package.json`,
        line: 1,
        message: `depends on ${name}, whose licence is ${licence}`,
      })),
  );
}

function shippedWith({ folder, manifest }: Member, bundledIn: BundledIn): string[] {
  const bundled = bundledIn(folder);
  return [
    ...thirdParty(manifest.dependencies),
    ...thirdParty(manifest.devDependencies).filter((name) => bundled.has(name)),
  ];
}

function thirdParty(ranges: Readonly<Record<string, string>> = {}): string[] {
  return Object.entries(ranges).flatMap(([name, range]) => (range.startsWith('workspace:') ? [] : name));
}
