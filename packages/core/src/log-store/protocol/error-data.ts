import {
  BackupError,
  type CallOutcome,
  CursorInvalidError,
  HoldfastError,
  type HoldfastErrorCode,
  InvalidArgumentError,
  InvalidJobError,
  LogCorruptError,
  LogVersionError,
  RequestMismatchError,
  SnapshotFailedError,
  StoreClosedError,
  StoreFailedError,
  StoreFullError,
  StoreLockedError,
  StoreOpenError,
  StoreReadOnlyError,
  StoreSealedError,
} from '@holdfast/contract';

type Field = string | number | boolean | undefined;

/** An error as plain data. Structured clone keeps neither the class nor the fields of an error. */
export interface ErrorData {
  readonly class: string;
  readonly code: HoldfastErrorCode;
  readonly outcome: CallOutcome;
  readonly message: string;
  readonly fields: Readonly<Record<string, Field>>;
  /** The message of the cause, for diagnostics. */
  readonly cause?: string;
}

const CLASSES = new Map(
  [
    BackupError,
    CursorInvalidError,
    HoldfastError,
    InvalidArgumentError,
    InvalidJobError,
    LogCorruptError,
    LogVersionError,
    RequestMismatchError,
    SnapshotFailedError,
    StoreClosedError,
    StoreFailedError,
    StoreFullError,
    StoreLockedError,
    StoreOpenError,
    StoreReadOnlyError,
    StoreSealedError,
  ].map((errorClass) => [errorClass.name, errorClass.prototype] as const),
);

/** Any error other than a `HoldfastError` is a bug in the host, and is reported as a store failure. */
export function toErrorData(thrown: unknown): ErrorData {
  const error =
    thrown instanceof HoldfastError
      ? thrown
      : new StoreFailedError('unknown', `Internal engine error: ${messageOf(thrown).replace(/\.$/, '')}.`, {
          cause: thrown,
        });
  return {
    class: error.name,
    code: error.code,
    outcome: error.outcome,
    message: error.message,
    fields: fieldsOf(error),
    ...(error.cause === undefined ? {} : { cause: messageOf(error.cause) }),
  };
}

/** Rebuilds an error with its class, code, outcome, message and fields. The stack trace is local. */
export function fromErrorData(data: ErrorData): HoldfastError {
  const options = data.cause === undefined ? undefined : { cause: new Error(data.cause) };
  const error = new HoldfastError(data.code, data.outcome, data.message, options);
  // Subclass constructors build their own messages, so create a base error and then set its prototype.
  Object.setPrototypeOf(error, CLASSES.get(data.class) ?? HoldfastError.prototype);
  return Object.assign(error, data.fields, { name: data.class });
}

const IN_EVERY_ERROR = new Set(['name', 'code', 'outcome', 'message', 'stack', 'cause']);

function fieldsOf(error: HoldfastError): ErrorData['fields'] {
  const fields: Record<string, Field> = {};
  for (const [name, value] of Object.entries(error)) {
    if (IN_EVERY_ERROR.has(name)) continue;
    if (['string', 'number', 'boolean', 'undefined'].includes(typeof value)) fields[name] = value;
  }
  return fields;
}

function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}
