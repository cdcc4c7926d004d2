// Runs the pinned pnpm version. Only Node and npm need to be installed.
//   node scripts/pnpm.mjs install
//   node scripts/pnpm.mjs --filter ./packages/core add some-package
import { pnpmCommand, runCommand } from './command.mjs';

process.exitCode = await runCommand(pnpmCommand(process.argv.slice(2)));
