import { REST_SCHEMAS } from '@holdfast/contract/internal/rest-schemas';
import { Get, Res } from '@nestjs/common';
import { z } from 'zod';
import { AdminReply } from '../http/admin-reply.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { WorksWithoutStore } from '../http/store-failure.interceptor.js';
import { PACKAGE_VERSION } from '../package-version.js';
import { API_ROUTES, type ApiRoute } from './api-routes.js';

const OWN_HEADER = {
  name: 'X-Holdfast-Request',
  in: 'header',
  description: 'Prevents cross-site requests.',
  required: true,
  schema: { const: '1' },
};

/** What the id in a path identifies, by the first segment of the path. */
const ID_SUBJECTS: Readonly<Record<string, string>> = { jobs: 'job', flows: 'flow or batch', bulk: 'bulk operation' };

const DOCUMENT = JSON.stringify(openApiDocument());

/** Serves the OpenAPI document. Request schemas are those of the controllers; response schemas come from the types. */
@ApiController('openapi.json')
export class OpenApiController {
  readonly #reply: AdminReply;

  constructor(reply: AdminReply) {
    this.#reply = reply;
  }

  @Get()
  @WorksWithoutStore()
  show(@Res() response: unknown): void {
    this.#reply.document(response, DOCUMENT);
  }
}

function openApiDocument(): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const route of API_ROUTES) {
    const path = `/${route.path.replace(/:(\w+)/g, '{$1}')}`;
    paths[path] = { ...paths[path], [route.method]: operationOf(route) };
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Holdfast admin API',
      version: PACKAGE_VERSION,
      description:
        'Schemas are named after their types in @holdfast/contract. Later releases may add fields to responses. ' +
        'A POST needs the headers X-Holdfast-Request: 1 and Sec-Fetch-Site: same-origin. ' +
        'To learn the outcome of an action whose response is lost, send a random X-Holdfast-Action-Id header, and ' +
        'look for that actionId in GET activity.',
    },
    servers: [{ url: '../' }],
    paths,
    components: { schemas: REST_SCHEMAS },
  };
}

function operationOf({
  method,
  path,
  role,
  summary,
  description,
  query,
  body,
  responseType,
  content,
  status = 200,
}: ApiRoute): object {
  return {
    operationId: `${method} ${path}`.replace(/[^a-z]+(.)/gi, (_, next: string) => next.toUpperCase()),
    summary,
    description,
    'x-holdfast-role': role,
    parameters: [...pathParameters(path), ...queryParameters(query), ...(method === 'post' ? [OWN_HEADER] : [])],
    ...(body === undefined
      ? {}
      : { requestBody: { required: true, content: { 'application/json': { schema: schemaOf(body) } } } }),
    responses: {
      [status]: {
        description: responseType ?? summary,
        content: responseType === undefined ? content : { 'application/json': { schema: reference(responseType) } },
      },
      default: {
        description: 'RFC 9457 problem details',
        content: { 'application/problem+json': { schema: reference('Problem') } },
      },
    },
  };
}

function reference(name: string): object {
  return { $ref: `#/components/schemas/${name}` };
}

function pathParameters(path: string): object[] {
  return [...path.matchAll(/:(\w+)/g)].map(([, name]) => ({
    name,
    in: 'path',
    description: `The ${name} of the ${ID_SUBJECTS[path.split('/')[0]!]}, percent-encoded.`,
    required: true,
    schema: { type: 'string' },
  }));
}

function queryParameters(query: z.ZodObject | undefined): object[] {
  if (query === undefined) return [];
  const { properties = {}, required = [] } = schemaOf(query);
  return Object.entries(properties).map(([name, property]) => {
    const { description, ...schema } = property as z.core.JSONSchema.JSONSchema;
    return { name, in: 'query', description, required: required.includes(name), schema };
  });
}

function schemaOf(schema: z.ZodType) {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  return rest;
}
