/** How a child process opens a store of the built package. */
export function workerOpening(options) {
  return { module: new URL('../../dist/index.js', import.meta.url).href, open: 'openPostgresStore', options };
}
