import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';

/** Compresses at build time, because the best Brotli level is too slow for an application's startup. */
const precompress: Plugin = {
  name: 'precompress',
  writeBundle({ dir = 'dist' }, bundle) {
    for (const name of Object.keys(bundle).filter((file) => /\.(js|css)$/.test(file))) {
      const bytes = readFileSync(join(dir, name));
      writeFileSync(join(dir, `${name}.br`), brotliCompressSync(bytes));
      writeFileSync(join(dir, `${name}.gz`), gzipSync(bytes, { level: 9 }));
    }
  },
};

// Asset URLs are relative, because the application chooses the path at which the Nest module serves these files.
export default defineConfig({
  base: './',
  plugins: [react(), precompress],
  build: {
    target: 'es2022',
    // The licences of React and the other bundled libraries must be distributed with them.
    license: { fileName: 'licences.txt' },
    // Never inline assets: the Content Security Policy forbids data URLs for scripts, styles and fonts.
    assetsInlineLimit: 0,
    // Otherwise each set of modules that lazy pages share with the first page becomes a file, which compresses worse.
    rolldownOptions: { output: { codeSplitting: { groups: [{ name: 'app', tags: ['$initial'] }] } } },
  },
  // Proxies to the seeded application in e2e/dashboard/dev-server.ts. Keeps the Host header for the API's origin check.
  server: { proxy: { '/api': { target: 'http://127.0.0.1:4600/admin/queues' } } },
});
