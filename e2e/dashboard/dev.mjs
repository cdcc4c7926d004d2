// Runs dev-server.ts through Vite, because Node does not map .js imports to .ts files.
import { join } from 'node:path';
import { runnerImport } from 'vite';

await runnerImport(join(import.meta.dirname, 'dev-server.ts'));
