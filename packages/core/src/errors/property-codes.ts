import { HoldfastError } from '@holdfast/contract';
import { type ErrorCode, isErrorCode } from '@holdfast/contract/rules';
import { readOr } from './error-cause.js';

/** Where HTTP clients, Nest, the AWS SDK and Nodemailer keep the status of a response. */
const STATUS_PATHS = [
  ['status'],
  ['statusCode'],
  ['response', 'status'],
  ['response', 'statusCode'],
  ['$metadata', 'httpStatusCode'],
  ['responseCode'],
] as const;

/** The first status and the first error code among the properties of an error and its causes. Never throws. */
export function propertyCodes(chain: readonly unknown[]): ErrorCode[] {
  // Each of Holdfast's own errors has a class of its own, so its code adds nothing.
  const errors = chain.filter((error) => readOr(false, () => !(error instanceof HoldfastError)));
  const status = errors.flatMap((error) => STATUS_PATHS.map((path) => valueAt(error, path))).find(isStatus);
  const code = errors.map((error) => valueAt(error, ['code'])).find(isCode);
  return [
    ...(status === undefined ? [] : [{ label: 'status', value: String(status) } as const]),
    ...(code === undefined ? [] : [{ label: 'code', value: String(code) } as const]),
  ];
}

function valueAt(error: unknown, path: readonly string[]): unknown {
  return readOr(undefined, () => path.reduce((value, key) => (value as Record<string, unknown>)?.[key], error));
}

function isStatus(value: unknown): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= 100 && value < 600;
}

function isCode(value: unknown): boolean {
  return (typeof value === 'string' || typeof value === 'number') && isErrorCode(String(value));
}
