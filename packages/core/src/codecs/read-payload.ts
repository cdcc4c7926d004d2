import type { Payload } from '@holdfast/contract';
import type { PayloadCodec } from './payload-codec.js';
import { type AnySchemas, checkPayload, schemaOf } from './schemas.js';

/** Returns the payload that a handler would receive, or `undefined` if it cannot be decoded or is invalid. */
export async function readPayload(
  { name, payload }: { readonly name: string; readonly payload: Payload },
  { codec, schemas }: { readonly codec: PayloadCodec; readonly schemas?: AnySchemas | undefined },
): Promise<unknown> {
  try {
    const schema = schemaOf(schemas, name);
    const decoded = codec.decode(payload);
    return schema === undefined ? decoded : await checkPayload(schema, name, decoded, 'payload');
  } catch {
    return undefined;
  }
}
