// Places the comma-separated ORDERS through the shop's own module, without running any jobs.
import { getQueueToken } from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';
import { shopModule } from './shop-module.mjs';

const app = await NestFactory.createApplicationContext(shopModule({ workers: false }));
const receipts = app.get(getQueueToken('receipts'));
for (const order of String(process.env.ORDERS).split(',')) await receipts.enqueue('send', order);
await app.close();
