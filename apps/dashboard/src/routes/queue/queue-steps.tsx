import { useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { queueStepsQuery } from '../../api/steps.js';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { SEARCH_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { stepJobsHref } from '../jobs/filter-hrefs.js';
import { JobCount } from './job-count.js';
import { useFirstRows } from './panel.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';
import { Section, SectionBody } from './section.js';

const text = queueText.steps;

/** Shows nothing for a queue whose jobs have no steps. */
export function QueueSteps({ queue }: { readonly queue: string }) {
  const {
    steps = [],
    isComplete,
    sampled,
  } = useQuery(queueStepsQuery(queue, useRefresh(SEARCH_REFRESH_MS))).data ?? {};
  const { rows, more } = useFirstRows(steps);
  if (steps.length === 0) return null;
  return (
    <Section title={text.title} note={<VisibleText text={text.summary(steps)} />}>
      <SectionBody note={isComplete ? text.note : text.partialNote(sampled)}>
        <table className={classNames(table.table, table.figures)}>
          <thead>
            <tr>
              <th scope="col">{text.step}</th>
              {text.figures.map((title) => (
                <th key={title} scope="col" className={table.number}>
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ name, jobs, failing, oldest, dead }) => (
              <tr key={name}>
                <td>
                  <Link href={stepJobsHref(queue, name)} className={styles.name}>
                    <TwoLineText text={name} />
                  </Link>
                </td>
                <td className={table.number}>{formatCount(jobs)}</td>
                <td className={table.number}>{formatCount(failing)}</td>
                <td className={table.number}>
                  <Link href={`${stepJobsHref(queue, name)}&job=${encodeURIComponent(oldest.jobId)}`}>
                    <Age atMs={oldest.sinceMs} />
                  </Link>
                </td>
                <td className={table.number}>
                  <JobCount jobs={dead} view={{ state: 'dead', queue, q: token('step', name) }} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        {more}
      </SectionBody>
    </Section>
  );
}
