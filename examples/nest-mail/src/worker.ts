import 'reflect-metadata';
import { NestFactory } from '@nestjs/core';
import { ReceiptsModule } from './receipts.module.js';

const app = await NestFactory.createApplicationContext(ReceiptsModule.forRoot({ workers: true }));
app.enableShutdownHooks(); // On SIGTERM, also runs the application's shutdown hooks.
console.log('waiting for jobs');
