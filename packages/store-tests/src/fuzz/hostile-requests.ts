import { gzipSync } from 'node:zlib';
import type { SeededRandom } from '@holdfast/testing';
import { FieldValues, type Known, type Schema } from './field-values.js';
import type { WireRequest } from './raw-http.js';

interface Operation {
  readonly 'x-holdfast-role': string;
  readonly parameters: readonly { name: string; in: string; required: boolean; schema: Schema }[];
  readonly requestBody?: { readonly content: { readonly 'application/json': { readonly schema: Schema } } };
}

export interface OpenApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
}

export interface Route extends Operation {
  readonly method: string;
  readonly path: string;
}

export interface HostileRequest extends WireRequest {
  /** The server must reject this request regardless of its fields. */
  readonly mustBeRejected?: boolean;
}

export const ROLE_HEADER = 'x-role';
export const ACTOR_HEADER = 'x-actor';
export const OWN_HEADERS = {
  'content-type': 'application/json',
  'x-holdfast-request': '1',
  'sec-fetch-site': 'same-origin',
};

const ROLES = ['viewer', 'operator', 'admin'];
const CORRUPT_RATE = 0.2;
/** Above the body limit of both Express and Fastify. */
const GIANT_BYTES = 1_100_000;

type Corruption = (request: HostileRequest, route: Route, random: SeededRandom) => HostileRequest;

const withHeader = (request: HostileRequest, name: string, value: string): HostileRequest => ({
  ...request,
  headers: { ...request.headers, [name]: value },
});
const rejected = (request: HostileRequest): HostileRequest => ({ ...request, mustBeRejected: true });

const OF_ANY: readonly Corruption[] = [
  (request) => rejected(withHeader(request, ROLE_HEADER, '')),
  (request, route) =>
    rejected(withHeader(request, ROLE_HEADER, ROLES[ROLES.indexOf(route['x-holdfast-role']) - 1] ?? '')),
  (request, _, random) => {
    // Remove Sec-Fetch-Site, because the server trusts `same-origin` without checking Origin.
    const { 'sec-fetch-site': _site, ...headers } = request.headers;
    return rejected(withHeader({ ...request, headers }, 'origin', random.pick(['http://evil.example', 'null', '://'])));
  },
  (request, _, random) => rejected({ ...request, method: random.pick(['PUT', 'DELETE', 'PATCH']) }),
  (request, _, random) => withHeader(request, 'last-event-id', random.pick(['-', 'a-1e999', 'x'.repeat(4000)])),
];

const OF_POSTS: readonly Corruption[] = [
  (request) => rejected(withHeader(request, 'x-holdfast-request', '0')),
  (request) => rejected(withHeader(request, 'sec-fetch-site', 'cross-site')),
  (request, _, random) => {
    const types = ['text/plain', 'application/x-www-form-urlencoded', 'multipart/form-data', ';', 'json'];
    return rejected(withHeader(request, 'content-type', random.pick(types)));
  },
  (request, _, random) => {
    const charset = random.pick(['utf-16', 'utf-7', 'latin1', '"', '']);
    return withHeader(request, 'content-type', `application/json; charset=${charset}`);
  },
  (request, _, random) => withHeader(request, 'content-encoding', random.pick(['gzip', 'br', 'deflate', 'rot13'])),
  (request) => rejected({ ...withHeader(request, 'content-encoding', 'gzip'), body: gzipSync(giant(request.body)) }),
  (request) => rejected({ ...request, body: giant(request.body) }),
  (request, _, random) => ({ ...request, body: request.body.subarray(0, random.below(request.body.length)) }),
  (request, _, random) => ({ ...request, body: Buffer.from(random.bytes(1 + random.below(40))) }),
  (request) => ({ ...request, hangsUp: true }),
];

/** Pads the JSON with spaces, so that only its size is invalid. */
function giant(body: Buffer): Buffer {
  return Buffer.concat([body, Buffer.alloc(GIANT_BYTES, ' ')]);
}

export function routesOf({ paths }: OpenApiDocument): Route[] {
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ ...operation, method: method.toUpperCase(), path })),
  );
}

/** @param actor Must differ for each request, or the rate limiter would respond instead of the route. */
export function hostileRequest(route: Route, actor: string, random: SeededRandom, known: Known): HostileRequest {
  const values = new FieldValues(random, known);
  const idField = route.path.startsWith('/bulk') ? 'operation' : 'id';
  const path = route.path.replace('{id}', () => values.escaped({}, idField) || 'none');
  const schema = route.requestBody?.content['application/json'].schema ?? { type: 'object' };
  const isPost = route.method === 'POST';
  const request = {
    method: route.method,
    path: `${path}${queryOf(route, values)}`,
    headers: { ...(isPost ? OWN_HEADERS : {}), [ROLE_HEADER]: 'admin', [ACTOR_HEADER]: actor },
    body: Buffer.from(isPost ? values.json(schema, 'body') : ''),
  };
  if (!random.chance(CORRUPT_RATE)) return request;
  return random.pick(isPost ? [...OF_ANY, ...OF_POSTS] : OF_ANY)(request, route, random);
}

function queryOf({ parameters }: Route, values: FieldValues): string {
  const inQuery = parameters.filter((parameter) => parameter.in === 'query');
  const fields = values.fields({
    properties: Object.fromEntries(inQuery.map(({ name, schema }) => [name, schema])),
    required: inQuery.filter(({ required }) => required).map(({ name }) => name),
  });
  // payloadPath is rejected without payloadValue.
  if (fields.some(([name]) => name === 'payloadPath')) fields.push(['payloadValue', {}]);
  const pairs = fields.map(
    ([name, schema]) => `${encodeURIComponent(name.toWellFormed())}=${values.escaped(schema, name)}`,
  );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}
