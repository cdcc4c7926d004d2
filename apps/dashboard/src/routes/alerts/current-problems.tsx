import { useQuery } from '@tanstack/react-query';
import { attentionQuery, useProblemCount } from '../../api/attention.js';
import { layoutText } from '../../layout/layout-text.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { AttentionList, isComplete, withoutRepeats } from '../overview/attention-list.js';
import { ProblemList, toProblem } from '../overview/problem-list.js';
import styles from './alerts.module.css';
import { alertsText as text } from './alerts-text.js';

/** The Overview's list. Its notices stand apart, so that the first part has as many rows as the sidebar's badge says. */
export function CurrentProblems() {
  const { data, isError } = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS)));
  const count = useProblemCount()?.count;
  const items = data === undefined ? [] : withoutRepeats(data);
  const counted = items.filter(({ severity, partOf }) => severity ?? items.find(({ id }) => id === partOf)?.severity);
  const notices = items.filter((item) => !counted.includes(item));
  // "Nothing needs attention" would contradict a notice.
  const hasOnlyNotices = count === undefined && notices.length > 0 && !isError && data && isComplete(data);
  return (
    <>
      {!hasOnlyNotices && (
        <section className={styles.section}>
          <h2>{count === undefined ? text.problems : layoutText.problemCount(count)}</h2>
          <AttentionList response={data && { ...data, items: counted }} failed={isError} initialRows={Infinity} />
        </section>
      )}
      {notices.length > 0 && (
        <section className={styles.section}>
          <h2>{text.notices}</h2>
          <ProblemList items={notices.map(toProblem)} initialRows={Infinity} unlisted={0} />
        </section>
      )}
    </>
  );
}
