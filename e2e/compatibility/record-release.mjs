// Entry point of `npm run record-release`. Vite loads the program, because Node does not map .js imports to .ts.
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { join } from 'node:path';
import { runnerImport } from 'vite';

// Stores save the host's name, and a recording is published.
os.hostname = () => 'example';
syncBuiltinESMExports();

// The first signal lets the current step remove its copy. A second one ends the process at once.
const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => interruption.abort(new Error(`Stopped by ${signal}. Nothing was recorded.`)));
}

/** @type {{ module: typeof import('./record-files.js') }} */
const { module } = await runnerImport(join(import.meta.dirname, 'record-files.ts'));
try {
  console.log(`Recorded ${await module.recordRelease(process.argv[2], interruption.signal)}`);
} catch (error) {
  for (let cause = error; cause instanceof Error; cause = cause.cause) console.error(cause.message);
  process.exit(1);
}
