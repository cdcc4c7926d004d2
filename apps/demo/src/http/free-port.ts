import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';

export const LOOPBACK = '127.0.0.1';

const PORTS_TRIED_MAX = 20;

/**
 * Returns the first free port from `wanted` upwards, or 0 (any port) for 0. Another program may still take the port
 * first, in which case the caller's `listen` fails.
 *
 * @throws Error if every port tried is in use
 */
export async function firstFreePort(wanted: number): Promise<number> {
  if (wanted === 0) return 0;
  for (let port = wanted; port < wanted + PORTS_TRIED_MAX && port <= 65_535; port++) {
    if (await isFree(port)) return port;
  }
  throw new Error(`Port ${wanted} and the next ${PORTS_TRIED_MAX - 1} are in use. Set PORT to choose another.`);
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    server.listen(port, LOOPBACK);
    await once(server, 'listening');
    return true;
  } catch (error) {
    // A privileged port (EACCES) is skipped too.
    if (isTaken(error)) return false;
    throw error;
  } finally {
    server.close();
  }
}

function isTaken(error: unknown): boolean {
  return error instanceof Error && 'code' in error && (error.code === 'EADDRINUSE' || error.code === 'EACCES');
}

export function portOf(server: { address(): AddressInfo | string | null }): number {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server is not listening on a TCP port.');
  return address.port;
}
