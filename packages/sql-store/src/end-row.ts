import type { ResultColumns } from './rows/columns.js';

/** A job that has ended, with the error of its last attempt unless it completed. */
export interface EndRow extends ResultColumns {
  readonly number: number;
  readonly queue: string;
  readonly state: 'completed' | 'dead' | 'cancelled';
  readonly error_class: string | null;
  readonly error_message: string | null;
  readonly error_stack: string | null;
}
