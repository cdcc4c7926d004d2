import type { JobError } from '@holdfast/contract';
import { detailsText, errorKind, readStoredError } from '@holdfast/contract/internal';

/** An error in the table `attempt`. All columns are null if the attempt has none. */
export interface StoredErrorColumns {
  readonly error_class: string | null;
  readonly error_message: string | null;
  readonly error_stack: string | null;
  /** Null if release 0.5.0 or an earlier one stored the error. */
  readonly error_details: string | null;
}

export interface ErrorColumns extends StoredErrorColumns {
  readonly error_class: string;
  readonly error_message: string;
  /** The error's fingerprint, by which dead jobs are grouped. */
  readonly kind: string;
  readonly kind_message: string;
  readonly kind_frame: string | null;
}

export function storedErrorColumns(error: JobError | undefined): StoredErrorColumns {
  return {
    error_class: error?.class ?? null,
    error_message: error?.message ?? null,
    error_stack: error?.stack ?? null,
    error_details: error === undefined ? null : detailsText(error),
  };
}

export function errorColumns(error: JobError): ErrorColumns {
  const kind = errorKind(error);
  return {
    ...storedErrorColumns(error),
    error_class: error.class,
    error_message: error.message,
    kind: kind.fingerprint,
    kind_message: kind.message,
    kind_frame: kind.frame ?? null,
  };
}

export function errorIn(row: StoredErrorColumns): { readonly error?: JobError } {
  const { error_class, error_message, error_stack, error_details } = row;
  if (error_class === null) return {};
  const stack = error_stack === null ? {} : { stack: error_stack };
  return { error: readStoredError({ class: error_class, message: error_message ?? '', ...stack }, error_details) };
}
