import { isDeepStrictEqual } from 'node:util';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect } from 'vitest';
import type { Known } from '../fuzz/field-values.js';
import { type FuzzedServer, type FuzzSubject, startFuzzedServer } from '../fuzz/fuzzed-server.js';
import { type HostileRequest, hostileRequest, type OpenApiDocument, routesOf } from '../fuzz/hostile-requests.js';
import type { WireResponse } from '../fuzz/raw-http.js';
import { drainOperations, readState, resetJobs } from '../fuzz/seed-jobs.js';

/** Set HOLDFAST_RUNS=40 for a longer run. */
const ROUNDS = Number(process.env.HOLDFAST_RUNS ?? 1);
/** Requests per round for each route and each of its fields, up to the maximum per route. */
const REQUESTS_EACH = 2;
const REQUESTS_EACH_MAX = 12;
const BODY_BYTES_TAKEN = 100_000;
const URL_BYTES_TAKEN = 15_000;
const SEED = chooseSeed();

export const FUZZ_TEST = {
  name: `the admin API rejects hostile requests with problem details and changes nothing (HOLDFAST_SEED=${SEED})`,
  timeoutMs: 120_000 + ROUNDS * 20_000,
};

/** Fuzzes every route in the OpenAPI document with invalid, forged, truncated, repeated and unauthorized requests. */
export async function fuzzAdminApi(subject: FuzzSubject): Promise<void> {
  const server = await startFuzzedServer(subject);
  const statuses: Record<string, number> = {};
  try {
    for (let round = 0; round < ROUNDS; round++) {
      const faults = await new Round(server, SEED + round, statuses).run(await resetJobs(server));
      expect(faults, `HOLDFAST_SEED=${SEED + round} HOLDFAST_RUNS=1`).toEqual([]);
      await drainOperations(server);
      expect(server.errors.filter((line) => !line.includes('501 NOT_SUPPORTED'))).toEqual([]);
      expect(server.store.health()).toMatchObject({ status: 'open', reopened: 0 });
    }
  } finally {
    await server.close();
  }
  expect({}).not.toHaveProperty('polluted');
  if (process.env.HOLDFAST_RUNS !== undefined) console.log('Requests by status:', statuses);
}

class Round {
  readonly #server: FuzzedServer;
  readonly #seed: number;
  readonly #statuses: Record<string, number>;
  readonly #faults: string[] = [];
  #stock: unknown;

  constructor(server: FuzzedServer, seed: number, statuses: Record<string, number>) {
    this.#server = server;
    this.#seed = seed;
    this.#statuses = statuses;
  }

  /** @returns a description of each failure */
  async run(known: Known): Promise<string[]> {
    const random = new SeededRandom(this.#seed);
    const routes = routesOf(await this.#server.sendValid<OpenApiDocument>('/openapi.json'));
    const draws = routes.flatMap((route) => {
      const fields = JSON.stringify([route.parameters, route.requestBody]).split('"type"').length;
      const length = Math.min(REQUESTS_EACH * fields, REQUESTS_EACH_MAX);
      return Array.from({ length }, () => ({ route, place: random.fraction() }));
    });
    this.#stock = await readState(this.#server.store);
    for (const { route, place } of draws.sort((one, other) => one.place - other.place)) {
      await this.#try(hostileRequest(route, `mallory ${this.#seed} ${place}`, random, known));
    }
    return this.#faults;
  }

  async #try(request: HostileRequest): Promise<void> {
    const result = await this.#ask(request);
    if (request.method === 'GET') return;
    const isTaken = result !== undefined && result.status < 300 && request.path !== '/bulk/plans';
    if ((await this.#hasChanged()) && !isTaken) this.#note(request, result, 'changed something');
    if (!isTaken || makesAnother(request)) return;
    const [again] = await Promise.all([this.#ask(request), this.#ask(request)]);
    if (await this.#hasChanged()) this.#note(request, again, 'changed more when it was repeated');
  }

  async #ask(request: HostileRequest): Promise<WireResponse | undefined> {
    const result = await this.#server.ask(request);
    const status = result?.status ?? 'none';
    this.#statuses[status] = (this.#statuses[status] ?? 0) + 1;
    const fault = faultOf(request, result, this.#server.isFastify);
    if (fault !== undefined) this.#note(request, result, fault);
    return result;
  }

  async #hasChanged(): Promise<boolean> {
    const before = this.#stock;
    this.#stock = await readState(this.#server.store);
    return !isDeepStrictEqual(before, this.#stock);
  }

  #note({ method, path, headers, body }: HostileRequest, result: WireResponse | undefined, fault: string): void {
    const sent = `${method} ${path.slice(0, 300)} ${JSON.stringify(headers)} ${body.subarray(0, 600)}`;
    this.#faults.push(`${fault}: ${sent} -> ${result?.status} ${result?.text.slice(0, 300)}`);
  }
}

/** These routes are idempotent only with a request id, and running a schedule takes none. */
function makesAnother({ path, body }: HostileRequest): boolean {
  return (
    /(\/clone|\/bulk\/operations|\/schedules\/(runNow|backfill))(\?|$)/.test(path) && !body.includes('"requestId"')
  );
}

function faultOf(request: HostileRequest, result: WireResponse | undefined, isFastify: boolean): string | undefined {
  // A server that rejects a request before reading all of it may close the connection before its response arrives.
  const isUnread = request.body.length > BODY_BYTES_TAKEN || request.path.length > URL_BYTES_TAKEN;
  if (result === undefined) return request.hangsUp || isUnread ? undefined : 'got no response';
  if (result.status < 300) return request.mustBeRejected ? 'was not rejected' : undefined;
  if (result.status >= 500 && !result.text.includes('"NOT_SUPPORTED"')) return 'caused a server error';
  // Node rejects oversized headers, and Fastify undecodable paths, before the application sees the request.
  if (result.status === 431 || (isFastify && result.text.includes('FST_ERR_BAD_URL'))) return undefined;
  return isProblem(result) ? undefined : 'got no problem document';
}

function isProblem({ status, type, text }: WireResponse): boolean {
  if (!type.startsWith('application/problem+json')) return false;
  const problem = JSON.parse(text);
  const texts = ['type', 'title', 'detail', 'code', 'requestId'].map((name) => problem[name]);
  return problem.status === status && texts.every((each) => typeof each === 'string' && each !== '');
}
