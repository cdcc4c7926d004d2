// npm run install-into -- ../my-app
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildPackages } from '../workspace.mjs';
import { readApplication, saveDependencies } from './application.mjs';
import { InstallError } from './install-error.mjs';
import { checkPackageManager, installDependencies, lockfileFolderOf, packageManagerOf } from './package-manager.mjs';
import { OPTIONAL_PARTS, omittedParts, packagesWithout } from './selection.mjs';
import { copyInstruction, removeOldTarballs, VENDOR, writeTarballs } from './tarballs.mjs';

const USAGE = `Usage: npm run install-into -- <application folder> [--omit <parts>]

Builds Holdfast, puts its tarballs in the application's ${VENDOR} and installs them with npm, pnpm or Yarn.
Run it again to upgrade.

  --omit <parts>  Leave out any of these, separated by commas: ${Object.keys(OPTIONAL_PARTS).join(', ')}.
                  For a front-end project, --omit server installs only @holdfast/client.
                  An upgrade keeps the previous choice. Use --omit none to install everything.`;

/**
 * @param {string} path
 * @param {readonly string[] | undefined} omit
 */
async function installInto(path, omit) {
  const application = readApplication(path);
  const { folder } = application;
  const omitted = omittedParts(omit, { ...application.devDependencies, ...application.dependencies });
  const packageManager = packageManagerOf(folder);
  await checkPackageManager(packageManager, folder);

  console.log('Building Holdfast. The first build takes a few minutes.');
  const packages = packagesWithout(omitted);
  if ((await buildPackages(packages)) !== 0)
    throw new InstallError('The build failed. The application was not changed.');
  const dependencies = await writeTarballs(application, packages);

  console.log(`Installing into ${folder} with ${packageManager}.`);
  saveDependencies(folder, dependencies);
  await installDependencies(packageManager, folder);
  // Until the installation succeeds, the lockfile refers to the old tarballs.
  removeOldTarballs(folder, dependencies);
  console.log(`Holdfast is installed. Commit ${VENDOR}, package.json and the lockfile.`);
  if (omitted.length > 0) console.log(`Omitted: ${omitted.join(', ')}. Use --omit none to install everything.`);
  const context = lockfileFolderOf(folder);
  console.log(`If you build a Docker image from ${context}, add this line before each step that installs packages:`);
  console.log(`\n  ${copyInstruction(context, folder)}\n`);
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: { help: { type: 'boolean' }, omit: { type: 'string', multiple: true } },
    });
  } catch {
    throw new InstallError(USAGE);
  }
}

try {
  const { values, positionals } = readArguments();
  const [target, ...extra] = positionals;
  if (values.help) console.log(USAGE);
  else if (!target || extra.length > 0) throw new InstallError(USAGE);
  // biome-ignore lint/suspicious/noUndeclaredEnvVars: npm sets it to the folder in which the command was typed.
  else await installInto(resolve(process.env.INIT_CWD ?? '', target), values.omit);
} catch (error) {
  if (!(error instanceof InstallError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
