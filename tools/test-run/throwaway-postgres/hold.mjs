// Starts a temporary server, prints its URL and waits to be killed by a test.
import { ThrowawayPostgres } from './server.mjs';

const { url } = await ThrowawayPostgres.start();
console.log(url);
setInterval(() => {}, 60_000);
