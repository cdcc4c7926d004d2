// Serves the shop on PORT and prints its address.
import { NestFactory } from '@nestjs/core';
import { shopModule } from './shop-module.mjs';

const app = await NestFactory.create(shopModule());
app.enableShutdownHooks();
await app.listen(Number(process.env.PORT), '127.0.0.1');
console.log(`listening on ${await app.getUrl()}`);
// For PM2's --wait-ready.
process.send?.('ready');
