import type { AttentionResponse } from '@holdfast/contract';
import { Icon } from '../../components/icon.js';
import styles from './overview.module.css';
import { overviewText } from './overview-text.js';
import { type Problem, ProblemList, toProblem } from './problem-list.js';

/** More problems than this would push the queue table off the screen. */
const INITIAL_ROWS = 6;

interface AttentionListProps {
  /** `undefined` until the first response. */
  readonly response: AttentionResponse | undefined;
  readonly failed: boolean;
  /** Listed after the server's problems. */
  readonly others?: readonly Problem[];
  readonly initialRows?: number;
}

/** The one place in which a page reports its problems. */
export function AttentionList({ response, failed, others = [], initialRows = INITIAL_ROWS }: AttentionListProps) {
  const items = response === undefined ? [] : [...withoutRepeats(response).map(toProblem), ...others];
  return (
    <section
      className={styles.attention}
      aria-label={overviewText.attention}
      aria-busy={response === undefined && !failed}
    >
      {/* Shown even with cached data, which may no longer be accurate. */}
      {failed && <p className={styles.quiet}>{overviewText.attentionUnknown}</p>}
      {response === undefined
        ? !failed && <p className={styles.quiet}>{overviewText.attentionLoading}</p>
        : items.length > 0 && <ProblemList items={items} initialRows={initialRows} unlisted={unlistedIn(response)} />}
      {response?.unexaminedQueues && (
        <p className={styles.quiet}>{overviewText.unexamined(response.unexaminedQueues)}</p>
      )}
      {response?.workersUnknown && <p className={styles.quiet}>{overviewText.workersUnknown}</p>}
      {response !== undefined && items.length === 0 && isComplete(response) && !failed && (
        <p className={styles.quiet}>
          <Icon name="completed" size={14} />
          {overviewText.quiet}
        </p>
      )}
    </section>
  );
}

export function isComplete({ unexaminedQueues, workersUnknown }: AttentionResponse): boolean {
  return !unexaminedQueues && !workersUnknown;
}

/** The count of dead jobs is a reminder of old ones. Beside the errors of recent ones, it would repeat them. */
export function withoutRepeats({ items }: AttentionResponse): AttentionResponse['items'] {
  const hasDeaths = items.some((item) => (item.kind === 'firingAlert' ? item.alertKind : item.kind) === 'newError');
  return items.filter(({ kind }) => !hasDeaths || kind !== 'deadJobs');
}

/** The omitted items may all be parts of a problem that is listed. */
function unlistedIn({ items, problems, total }: AttentionResponse): number {
  if (problems === undefined) return total - items.length;
  const listed = items.filter(({ severity, partOf }) => severity && !items.some(({ id }) => id === partOf));
  return problems.critical + problems.warning - listed.length;
}
