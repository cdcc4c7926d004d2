import type { ShownSchedule, ShownTickOutcome } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import table from '../../../components/data/table.module.css';
import { TableHead } from '../../../components/data/table-head.js';
import { Age, Until } from '../../../components/text/relative-time.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { Panel } from '../../queue/panel.js';
import { OutcomeJobState } from '../schedule-status.js';
import styles from './schedule.module.css';
import { scheduleText as text } from './schedule-text.js';
import { ScheduleTime } from './schedule-time.js';

type Timing = ShownSchedule['timing'];

const OUTCOME_COLUMNS = ['tick', 'outcome', 'job', 'state'] as const;

export function NextTicks({ schedule }: { readonly schedule: ShownSchedule }) {
  return (
    <Panel title={text.nextTicks} note={text.nextTicksNote(schedule)}>
      <ol>
        {schedule.nextTicks.map((atMs) => (
          <li key={atMs} className={styles.line}>
            <ScheduleTime atMs={atMs} timing={schedule.timing} />
            <span className={table.muted}>
              {text.in} <Until atMs={atMs} due={text.now} />
            </span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}

export function RecentTicks({ schedule: { outcomes, counts, timing } }: { readonly schedule: ShownSchedule }) {
  if (outcomes.length === 0) return <Panel title={text.outcomes} note={text.noOutcomes} />;
  return (
    <Panel title={text.outcomes} note={text.counts(counts)}>
      <table className={classNames(table.table, styles.outcomes)} aria-label={text.outcomes}>
        <TableHead columns={OUTCOME_COLUMNS} labels={text.outcomeColumns} styles={styles} />
        <tbody>
          {outcomes.map((outcome) => (
            <OutcomeRow key={`${outcome.tickAtMs} ${outcome.kind} ${jobOf(outcome)}`} {...{ outcome, timing }} />
          ))}
        </tbody>
      </table>
    </Panel>
  );
}

function OutcomeRow({ outcome, timing }: { readonly outcome: ShownTickOutcome; readonly timing: Timing }) {
  const { hrefOf } = useOpenJob();
  const id = jobOf(outcome);
  return (
    <tr data-row={id}>
      <td>
        <ScheduleTime atMs={outcome.tickAtMs} timing={timing} />
      </td>
      <td>{text.outcome(outcome)}</td>
      <td className={table.mono}>
        {id !== undefined && !outcome.jobDeleted ? (
          <Link href={hrefOf(id)} className={styles.jobLink} data-row-target="">
            <VisibleText text={id} />
          </Link>
        ) : (
          <VisibleText text={id ?? ''} />
        )}
      </td>
      <td className={styles.state}>
        <OutcomeJobState outcome={outcome} />
      </td>
    </tr>
  );
}

function jobOf(outcome: ShownTickOutcome): string | undefined {
  if (outcome.kind === 'missed') return undefined;
  return outcome.kind === 'skipped' ? outcome.previousJobId : outcome.jobId;
}

export function RecentActions({ schedule: { actions, timing } }: { readonly schedule: ShownSchedule }) {
  return (
    <Panel title={text.actions} note={text.actionsNote}>
      <ol>
        {actions.map((action, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: actions have no id, and the items hold no state.
          <li key={index} className={styles.line}>
            <span>
              {text.action(action, timing)}
              {action.reason !== undefined && (
                <span className={table.muted}>
                  : <VisibleText text={action.reason} />
                </span>
              )}
            </span>
            <span className={table.muted}>
              <VisibleText text={action.actor} /> · <Age atMs={action.atMs} /> {text.ago}
            </span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}
