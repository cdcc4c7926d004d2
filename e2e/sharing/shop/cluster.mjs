// Serves the shop in WORKERS processes, and replaces each one that ends. They exit when this process does.
import cluster from 'node:cluster';
import { fileURLToPath } from 'node:url';

cluster.setupPrimary({ exec: fileURLToPath(new URL('server.mjs', import.meta.url)) });
for (let started = 0; started < Number(process.env.WORKERS); started++) cluster.fork();
cluster.on('exit', () => cluster.fork());
