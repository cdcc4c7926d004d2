import type { Alert, AttentionFact, AttentionItem, JobId } from '@holdfast/contract';

/** What an alert remembers of its finding, in order to check later that the problem is over. This is stored. */
interface Evidence {
  readonly jobId?: JobId | undefined;
  readonly fingerprint?: string | undefined;
  /** When the incident began. */
  readonly sinceMs?: number;
  /** The size of a backlog that is falling behind. */
  readonly ready?: number;
}

export interface OpenAlert extends Alert {
  readonly evidence?: Evidence | undefined;
}

/** How a finding becomes an alert. */
export interface AlertPolicy {
  /** Findings with the same incident and severity share one alert, whatever their kinds. */
  readonly incident?: string | undefined;
  readonly evidence?: Evidence | undefined;
  /** How long a process must have observed the finding before its alert fires. */
  readonly confirmMs?: number;
  /** The alert is sent at most once a day, however often the problem returns. */
  readonly isDaily?: boolean;
  /** These replace the item's fields in the alert. */
  readonly queue?: string | undefined;
  readonly text?: string;
}

/** An item of the Overview, without the fields that follow from its kind. */
export type Finding = AttentionFact &
  Pick<AttentionItem, 'text' | 'path' | 'severity' | 'jobName' | 'step'> & {
    /** Distinguishes the findings of one kind and queue. */
    readonly subject?: string | undefined;
    readonly alert?: AlertPolicy;
  };

/** Outlasts a boot, in which the first check runs before the workers have started. */
export const STALL_CONFIRM_MS = 10_000;

/** A finding about the jobs of a queue, before its kind and text are chosen. */
export type JobFinding = Omit<Finding, 'kind' | 'text'> & { readonly queue: string; readonly jobId: JobId | undefined };
