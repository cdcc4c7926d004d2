// Runs the export in docs/recipes/long-jobs.md, with one failure halfway.
import 'reflect-metadata';
import { getQueueToken, HoldfastModule, logStore } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import { Pool } from 'pg';
import { ExportsModule } from './exports/exports.module.js';
import { Customers } from './exports/exports.processor.js';

const all = Array.from({ length: 250 }, (_, index) => index + 1);
const requested: number[] = [];
const customers = {
  async after(position: number, limit: number) {
    requested.push(position);
    if (requested.length === 3) throw new Error('The data source is unavailable.');
    return all.filter((customer) => customer > position).slice(0, limit);
  },
};
const root = HoldfastModule.forRoot({ store: logStore({ directory: 'unused' }) });
const app = await Test.createTestingModule({ imports: [root, ExportsModule, HoldfastTestingModule] })
  .overrideProvider(Customers)
  .useValue(customers)
  .compile();
await app.init();
await app.get(getQueueToken('exports')).enqueue('customers', null);
const { failed, completed } = await app.get(HoldfastTesting).advance(60_000);
const { rows } = await app.get(Pool).query('SELECT count(*)::int AS exported FROM exported');
console.log(`exports ${JSON.stringify({ failed, completed, requested, ...rows[0] })}`);
await app.close();
