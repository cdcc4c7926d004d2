/** Message attributes are stored as job headers, with binary values in base64. */
import { createHash } from 'node:crypto';
import { InvalidArgumentError, type JobHeaders, type LeasedJob } from '@holdfast/contract';
import { type Input, objectOf, textOf } from '../input.js';

export const NAME_ATTRIBUTE = 'holdfast.name';
export const ENCODING_ATTRIBUTE = 'holdfast.encoding';

const ATTRIBUTES_MAX = 10;
const NAME = /^(?!aws\.|amazon\.|holdfast[.-])(?=.{1,255}$)[\w-]+(\.[\w-]+)*$/i;
const NAME_RULE = 'letters, digits, _, - and inner dots, and not start with AWS., Amazon., holdfast. or holdfast-';
const TYPE = /^(String|Number|Binary)(\.[^\p{Cc}\p{Cs}]{1,249})?$/u;
const NUMBER = /^[+-]?(\d{1,128}(\.\d{0,128})?|\.\d{1,128})(e[+-]?\d{1,3})?$/i;
const FORBIDDEN_CHARACTER = /[^\t\n\r -\ufffd]/;

export interface Attribute {
  readonly name: string;
  readonly type: string;
  readonly value: string;
}

/** Whether SQS allows all characters of the text. They are those of XML. */
export function isSqsText(text: string): boolean {
  return !FORBIDDEN_CHARACTER.test(text) && text.isWellFormed();
}

export function isBase64(text: string): boolean {
  return Buffer.from(text, 'base64').toString('base64') === text;
}

export function readAttributes(input: Input, parameter: string): Attribute[] {
  const given = objectOf(input, parameter);
  const names = Object.keys(given);
  if (names.length > ATTRIBUTES_MAX) {
    throw new InvalidArgumentError(`The number of ${parameter}`, names.length, `at most ${ATTRIBUTES_MAX}`);
  }
  return names.map((name) => {
    if (!NAME.test(name) && name !== NAME_ATTRIBUTE && name !== ENCODING_ATTRIBUTE) {
      throw new InvalidArgumentError('The name of an attribute', name, NAME_RULE);
    }
    const fields = objectOf(given, name);
    const type = textOf(fields, 'DataType') ?? '';
    if (!TYPE.test(type)) throw new InvalidArgumentError(`${name}.DataType`, type, 'String, Number or Binary');
    const value = textOf(fields, valueField(type)) ?? '';
    if (hasType(value, type)) return { name, type, value };
    throw new InvalidArgumentError(`${name}.${valueField(type)}`, value, `a valid, non-empty ${type}`);
  });
}

export function writeAttributes(attributes: readonly Attribute[]): object | undefined {
  if (attributes.length === 0) return undefined;
  return Object.fromEntries(
    attributes.map(({ name, type, value }) => [name, { DataType: type, [valueField(type)]: value }]),
  );
}

/** @returns the headers, and the value of `JobMeta.sqsTypes`. Each is absent if it would be empty. */
export function toHeaders(attributes: readonly Attribute[]): { headers?: JobHeaders; sqsTypes?: string } {
  const own = attributes.filter(({ name }) => NAME.test(name));
  const types = own.filter(({ type }) => type !== 'String').map(({ name, type }): [string, string] => [name, type]);
  return {
    ...(own.length > 0 && { headers: Object.fromEntries(own.map(({ name, value }) => [name, value])) }),
    ...(types.length > 0 && { sqsTypes: String(new URLSearchParams(types)) }),
  };
}

/** Leaves out the headers that SQS cannot carry, so a client can send on what it receives. */
export function fromHeaders({ headers, meta }: Pick<LeasedJob, 'headers' | 'meta'>): Attribute[] {
  if (headers === undefined) return [];
  const types = new URLSearchParams(meta?.sqsTypes);
  return Object.entries(headers)
    .map(([name, value]) => ({ name, type: types.get(name) ?? 'String', value }))
    .filter(({ name, type, value }) => NAME.test(name) && TYPE.test(type) && hasType(value, type));
}

/** The digest that SDKs verify. It covers length-prefixed fields, in the order of the names. */
export function digestOf(attributes: readonly Attribute[]): string | undefined {
  if (attributes.length === 0) return undefined;
  const md5 = createHash('md5');
  const length = Buffer.alloc(4);
  const add = (field: Buffer): void => {
    length.writeUInt32BE(field.length);
    md5.update(length).update(field);
  };
  for (const { name, type, value } of attributes.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
    add(Buffer.from(name));
    add(Buffer.from(type));
    md5.update(Uint8Array.of(isBinary(type) ? 2 : 1));
    add(Buffer.from(value, isBinary(type) ? 'base64' : 'utf8'));
  }
  return md5.digest('hex');
}

function hasType(value: string, type: string): boolean {
  if (type.startsWith('Number')) return NUMBER.test(value);
  return value !== '' && (isBinary(type) ? isBase64(value) : isSqsText(value));
}

function valueField(type: string): string {
  return isBinary(type) ? 'BinaryValue' : 'StringValue';
}

function isBinary(type: string): boolean {
  return type.startsWith('Binary');
}
