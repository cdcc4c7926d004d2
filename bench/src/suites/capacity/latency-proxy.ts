import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export interface LatencyProxy {
  /** The database's URL, rewritten to go through the proxy. */
  readonly url: string;
  connections(): number;
  close(): void;
}

/** Starts a proxy on loopback that delays everything from the server by at least `delayMs`. */
export async function startLatencyProxy(databaseUrl: string, delayMs: number): Promise<LatencyProxy> {
  const url = new URL(databaseUrl);
  const target = { host: url.hostname, port: Number(url.port || 5432), noDelay: true };
  const clients = new Set<Socket>();
  const later = delayLine(delayMs);
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect(target);
    clients.add(client);
    client.pipe(server);
    server.on('data', (bytes) => later(() => client.write(bytes)));
    server.on('close', () => later(() => client.end()));
    client.on('close', () => {
      clients.delete(client);
      server.destroy();
    });
    // Each error is followed by 'close'.
    for (const socket of [client, server]) socket.on('error', () => {});
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  url.host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  return { url: url.href, connections: () => clients.size, close: () => proxy.close() };
}

/** Runs actions in order. Node's timers can fire up to a millisecond early, so each action has its own deadline. */
function delayLine(delayMs: number): (action: () => void) => void {
  const waiting: { dueMs: number; action: () => void }[] = [];
  const runDue = () => {
    while (waiting[0] !== undefined && waiting[0].dueMs <= performance.now()) waiting.shift()!.action();
    if (waiting.length > 0) setTimeout(runDue, 1);
  };
  return (action) => {
    if (waiting.push({ dueMs: performance.now() + delayMs, action }) === 1) setTimeout(runDue, delayMs);
  };
}
