// Generates a golden job store with every record kind: `node make-golden-jobs.mjs jobs-v1`. Run
// it once per format or record version, with that version's code. Never regenerate the result.
import { join } from 'node:path';
import { runnerImport } from 'vite';

if (process.argv[2] === undefined) throw new Error('Pass the name of a new directory.');
/** @type {{ module: { makeGolden(directory: string): void } }} */
const { module } = await runnerImport(`${import.meta.dirname}/golden-jobs.ts`, {
  root: import.meta.dirname,
  configFile: false,
  logLevel: 'error',
});
module.makeGolden(join(import.meta.dirname, '..', '..', 'golden', process.argv[2]));
