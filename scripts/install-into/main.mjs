// npm run install-into -- ../my-app
import { resolve } from 'node:path';
import { buildPublished } from '../workspace.mjs';
import { readApplication, saveDependencies } from './application.mjs';
import { InstallError } from './install-error.mjs';
import { checkPackageManager, installDependencies, packageManagerOf } from './package-manager.mjs';
import { removeOldTarballs, VENDOR, writeTarballs } from './tarballs.mjs';

const USAGE = `Usage: npm run install-into -- <application folder>

Builds Holdfast, puts its tarballs in the application's ${VENDOR} and installs them with npm, pnpm or Yarn.
Run it again to upgrade.`;

/** @param {string} path */
async function installInto(path) {
  const application = readApplication(path);
  const { folder } = application;
  const packageManager = packageManagerOf(folder);
  await checkPackageManager(packageManager, folder);

  console.log('Building Holdfast. The first build takes a few minutes.');
  if ((await buildPublished()) !== 0) throw new InstallError('The build failed. The application was not changed.');
  const dependencies = await writeTarballs(application);

  console.log(`Installing into ${folder} with ${packageManager}.`);
  saveDependencies(folder, dependencies);
  await installDependencies(packageManager, folder);
  // Until the installation succeeds, the lockfile refers to the old tarballs.
  removeOldTarballs(folder, dependencies);
  console.log(`Holdfast is installed. Commit ${VENDOR}, package.json and the lockfile.`);
}

try {
  const [target, ...extra] = process.argv.slice(2);
  if (target === '--help') console.log(USAGE);
  else if (!target || target.startsWith('-') || extra.length > 0) throw new InstallError(USAGE);
  // biome-ignore lint/suspicious/noUndeclaredEnvVars: npm sets it to the folder in which the command was typed.
  else await installInto(resolve(process.env.INIT_CWD ?? '', target));
} catch (error) {
  if (!(error instanceof InstallError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
