// Entry point of `npm run torture -- <scenario> [options]`. Loads the scenarios through Vite, as Vitest does. The code
// under test comes from dist.
import { runnerImport } from 'vite';

/** @type {{ module: { main(programArguments: readonly string[]): Promise<number> } }} */
const { module } = await runnerImport(`${import.meta.dirname}/main.ts`, {
  root: import.meta.dirname,
  configFile: false,
  logLevel: 'error',
});
process.exitCode = await module.main(process.argv.slice(2));
