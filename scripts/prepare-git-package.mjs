// The root's `prepare` script, which npm runs for `npm install git+file:///…/holdfast`, and for `npm pack`.
//
// A git URL installs exactly one package, the root. So the root stands in for @holdfast/nestjs and carries the others:
//
//   dist/node_modules/   every published package, built; they find each other as they would in an application
//   dist/index.js        re-exports @holdfast/nestjs, and the files beside it its other entry points
//   dist/packages/       re-exports the others: @holdfast/nestjs/packages/core is @holdfast/core
//   dist/bin.js          the holdfast command
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { root, startedByNpm } from './command.mjs';
import { copyPackage, publishedPackages } from './published-packages.mjs';
import { buildPackages } from './workspace.mjs';

/** @import { Manifest } from './published-packages.mjs' */

const dist = join(root, 'dist');

// pnpm runs this script too, after each install of the workspace.
if (startedByNpm) {
  process.exitCode = await buildPackages(publishedPackages());
  if (process.exitCode === 0) assemble();
}

function assemble() {
  rmSync(dist, { recursive: true, force: true });
  // A package scope without a name. In the root's scope, '@holdfast/nestjs' would resolve to the root itself.
  write('package.json', '{ "type": "module" }');
  write('bin.js', "#!/usr/bin/env node\nimport './node_modules/holdfast/dist/bin.js';");
  for (const { folder, manifest } of publishedPackages()) {
    copyPackage(folder, join(dist, 'node_modules', manifest.name));
    writeReExports(manifest);
  }
}

/** @param {Manifest} manifest */
function writeReExports({ name, exports }) {
  for (const [subpath, target] of Object.entries(exports)) {
    if (typeof target === 'string') continue;
    const specifier = posix.join(name, subpath);
    const ownFile = subpath === '.' ? 'index' : subpath;
    const file = name === '@holdfast/nestjs' ? ownFile : specifier.replace('@holdfast', 'packages');
    write(`${file}.js`, `export * from '${specifier}';`);
    write(`${file}.d.ts`, `export * from '${specifier}';`);
    write(`${file}.cjs`, `module.exports = require('${specifier}');`);
  }
}

/**
 * @param {string} file Relative to dist.
 * @param {string} text
 */
function write(file, text) {
  mkdirSync(dirname(join(dist, file)), { recursive: true });
  writeFileSync(join(dist, file), `${text}\n`);
}
