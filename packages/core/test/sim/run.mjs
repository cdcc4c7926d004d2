// Entry point of `npm run simulate -- [options]`. Loads the TypeScript sources through Vite, as Vitest does.
import { isMainThread, parentPort, workerData } from 'node:worker_threads';
import { runnerImport } from 'vite';

/** @type {{ module: typeof import('./main.js') }} */
const { module } = await runnerImport(`${import.meta.dirname}/main.ts`, {
  root: import.meta.dirname,
  configFile: false,
  logLevel: 'error',
});
if (isMainThread) process.exitCode = await module.main(process.argv.slice(2), import.meta.filename);
else parentPort?.postMessage(module.runShare(workerData));
