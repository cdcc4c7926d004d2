/** Turns the warnings of a check and the firing alerts into one list of problems. No I/O. */
import type { AttentionItem } from '@holdfast/contract';
import { alertKey, errorCause, incidentOf, type OpenAlert, queueOf, type Warning } from './finding.js';
import { FAILURE_KINDS } from './job-paths.js';

/** As a problem develops, it moves between the kinds of its row, and between one job name and the whole queue. */
const RELATED_KINDS: readonly (readonly Warning['kind'][])[] = [
  ['nobodyWorks', 'oldBacklog', 'longRunning'],
  FAILURE_KINDS,
];
const SEVERITY_SUFFIX = /:(critical|warning|early-warning)$/;

export interface FiringAlert extends OpenAlert {
  /** The problem is over, and the alert will clear unless it returns. */
  readonly isRecovering: boolean;
}

export function bySeverity(one: Pick<AttentionItem, 'severity'>, other: Pick<AttentionItem, 'severity'>): number {
  const order = ['critical', 'warning', undefined];
  return order.indexOf(one.severity) - order.indexOf(other.severity);
}

/** The kind of the problem, even if only its alert is left. */
export function kindOf(warning: Warning): Warning['kind'] {
  return warning.kind === 'firingAlert' ? warning.alertKind : warning.kind;
}

/** Adds the alerts that no warning describes. A warning is at least as severe as its alerts. Most severe first. */
export function withAlerts(warnings: readonly Warning[], alerts: readonly FiringAlert[]): Warning[] {
  const merged = [...warnings];
  for (const alert of alerts.toSorted(bySeverity)) {
    const index = merged.findIndex((warning) => describes(warning, alert));
    const listed = merged[index];
    if (listed === undefined) merged.push(warningOf(alert));
    else if (bySeverity(alert, listed) < 0) merged[index] = { ...listed, severity: alert.severity };
  }
  return merged.sort(bySeverity);
}

function describes(warning: Warning, alert: OpenAlert): boolean {
  // An error can spread to further queues.
  if (queueOf(warning) !== alert.queue) return warning.id === alert.key;
  if (alertKey(warning.kind, warning.id).replace(SEVERITY_SUFFIX, '') === alert.key.replace(SEVERITY_SUFFIX, ''))
    return true;
  if (alert.incident !== undefined && incidentOf(warning.alert) === incidentOf(alert)) return true;
  return (
    RELATED_KINDS.some((kinds) => kinds.includes(kindOf(warning)) && kinds.includes(alert.kind)) &&
    (warning.jobName === undefined || alert.jobName === undefined || warning.jobName === alert.jobName) &&
    bySeverity(warning, alert) <= 0
  );
}

function warningOf(alert: FiringAlert): Warning {
  const {
    key: id,
    kind: alertKind,
    tone,
    severity,
    queue,
    jobName,
    step,
    path = '/alerts',
    incident,
    evidence,
  } = alert;
  const { isRecovering, summary, beganAtMs } = alert;
  const text = `${isRecovering ? 'Recovering from' : 'Still firing'}: ${alert.text}`;
  const status = isRecovering ? 'The alert is about to clear' : 'The alert is still firing';
  const shown = { text, ...(summary && { summary: { ...summary, impact: `${summary.impact}. ${status}` } }) };
  const subject = { ...(queue && { queue }), jobName, step, beganAtMs, cause: evidence?.cause };
  return {
    kind: 'firingAlert',
    alertKind,
    id,
    tone,
    severity,
    ...shown,
    path,
    ...subject,
    alert: { incident, evidence },
  };
}

/** Sets `partOf` where several warnings describe one problem. The first of them stands for it. */
export function withParts(warnings: readonly Warning[]): Warning[] {
  const marked: Warning[] = [];
  const [byCause, byIncident] = [new Map<string | undefined, Warning>(), new Map<string | undefined, Warning>()];
  for (const warning of warnings) {
    const cause = warning.cause ?? errorCause(queueOf(warning), warning.alert?.evidence?.fingerprint);
    const incident = incidentOf(warning.alert);
    // Within one kind, an incident can have distinct subjects, such as two schedules of one job name.
    const ofIncident = byIncident.get(incident)?.kind === warning.kind ? undefined : byIncident.get(incident);
    const whole = warning.kind === 'deadJobs' ? soleError(marked, warning.jobs) : (byCause.get(cause) ?? ofIncident);
    const item = whole ? { ...warning, partOf: whole.partOf ?? whole.id } : warning;
    if (cause !== undefined) byCause.set(cause, item);
    if (incident !== undefined && !byIncident.has(incident)) byIncident.set(incident, item);
    marked.push(item);
  }
  return marked;
}

/** The warning about an error that accounts for all dead jobs. */
function soleError(warnings: readonly Warning[], deadJobs: number): Warning | undefined {
  return warnings.find((each) => kindOf(each) === 'newError' && (each.alert?.evidence?.deaths?.total ?? 0) >= deadJobs);
}
