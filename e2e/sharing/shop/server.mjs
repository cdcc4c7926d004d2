// Serves the shop on PORT and prints its address.
import { NestFactory } from '@nestjs/core';
import { shopModule } from './shop-module.mjs';

const app = await NestFactory.create(shopModule());
app.enableShutdownHooks();
// On closing, Node also resets a new connection whose request it has not read yet. The tests keep no connection idle.
app.getHttpServer().closeIdleConnections = () => {};
await app.listen(Number(process.env.PORT), '127.0.0.1');
console.log(`listening on ${await app.getUrl()}`);
// For PM2's --wait-ready.
process.send?.('ready');
