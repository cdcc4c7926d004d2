import { HoldfastError, InvalidArgumentError, InvalidJobError, InvalidPayloadError } from '@holdfast/contract';

const LEGACY = 'AWS.SimpleQueueService.';

/** The HTTP status of each error, and its code in the query protocol if that differs. SDKs still report that code. */
const ERRORS = {
  AccessDenied: [403],
  BatchEntryIdsNotDistinct: [400, `${LEGACY}BatchEntryIdsNotDistinct`],
  BatchRequestTooLong: [400, `${LEGACY}BatchRequestTooLong`],
  EmptyBatchRequest: [400, `${LEGACY}EmptyBatchRequest`],
  IncompleteSignature: [403],
  InternalFailure: [500],
  InvalidAttributeName: [400],
  InvalidAttributeValue: [400],
  InvalidBatchEntryId: [400, `${LEGACY}InvalidBatchEntryId`],
  InvalidClientTokenId: [403],
  InvalidMessageContents: [400],
  InvalidParameterValue: [400],
  MessageNotInflight: [400, `${LEGACY}MessageNotInflight`],
  MissingParameter: [400],
  QueueDoesNotExist: [400, `${LEGACY}NonExistentQueue`],
  QueueNameExists: [400, 'QueueAlreadyExists'],
  ReceiptHandleIsInvalid: [404],
  RequestEntityTooLarge: [413],
  RequestExpired: [403],
  SerializationException: [400],
  ServiceUnavailable: [503],
  SignatureDoesNotMatch: [403],
  TooManyEntriesInBatchRequest: [400, `${LEGACY}TooManyEntriesInBatchRequest`],
  UnsupportedOperation: [400, `${LEGACY}UnsupportedOperation`],
} as const;

/** An error whose message is meant for the client. */
export class SqsError extends Error {
  readonly type: keyof typeof ERRORS;
  readonly status: number;
  readonly code: string;
  readonly isSenderFault: boolean;

  constructor(type: keyof typeof ERRORS, message: string) {
    super(message);
    const [status, code = type] = ERRORS[type];
    this.type = type;
    this.status = status;
    this.code = code;
    this.isSenderFault = status < 500;
  }
}

/** Failures of the server are reported, and their text is withheld because it can name paths and hosts. */
export function toSqsError(error: unknown, report: (error: unknown) => void): SqsError {
  if (error instanceof SqsError) return error;
  if (error instanceof InvalidJobError) {
    const field = error.field
      .replace(/^headers/, 'MessageAttributes')
      .replace(/^payload/, 'MessageBody')
      .replace(/^meta/, 'AWSTraceHeader, with the types of the attributes,');
    return new SqsError('InvalidParameterValue', `${field} ${error.problem}.`);
  }
  if (error instanceof InvalidArgumentError || error instanceof InvalidPayloadError) {
    return new SqsError('InvalidParameterValue', error.message);
  }
  report(error);
  return error instanceof HoldfastError
    ? new SqsError('ServiceUnavailable', `The store cannot process the request (${error.code}). Try again later.`)
    : new SqsError('InternalFailure', "The request failed. See the gateway's log.");
}
