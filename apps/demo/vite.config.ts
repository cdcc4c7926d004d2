import { defineConfig } from 'vite';

// Bundles the script of public/assistant.html. The shop serves it, along with the files in public.
export default defineConfig({
  publicDir: false,
  build: {
    outDir: 'dist/browser',
    // A page that loads during a rebuild still gets the previous script.
    emptyOutDir: false,
    rolldownOptions: {
      input: 'browser/main.tsx',
      output: { entryFileNames: 'assistant.js' },
      // Libraries have "use client" for React's server components, which this page does not use.
      checks: { moduleLevelDirective: false },
    },
  },
});
