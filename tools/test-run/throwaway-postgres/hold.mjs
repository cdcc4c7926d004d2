// Starts a server as a test run does, says where it is, and never ends: for the test that kills it.
import { ThrowawayPostgres } from './server.mjs';

const { url } = await ThrowawayPostgres.start();
console.log(url);
setInterval(() => {}, 60_000);
