import type { PageScan, Total } from '@holdfast/contract';
import { Button } from '../components/controls/button.js';
import { Icon } from '../components/icon.js';
import { formatCount, formatNoun, formatTotal } from '../format/number.js';
import styles from './pager.module.css';
import type { Pagination } from './pagination.js';

export const pagerText = {
  label: 'Pages of the list',
  previous: 'Previous',
  next: 'Next',
  first: 'First page',
  range: (from: number, to: number, total: string) => `${formatCount(from)}–${formatCount(to)} of ${total}`,
  count: (rows: number, total: string) => `${formatCount(rows)} of ${total}`,
  scanned: (rows: number, { scanned, exhausted }: PageScan) =>
    `${formatNoun(rows, 'job')} found, ${formatCount(scanned)} checked${exhausted ? '' : ' so far'}`,
  waiting: 'Loading the page…',
  /** Earlier pages may still have rows, so this must not say that the list is empty. */
  emptyPage: 'Nothing is left on this page',
} as const;

interface PagerProps {
  readonly pages: Pagination;
  readonly rows: number;
  readonly pageRows: number;
  readonly next: string | undefined;
  readonly total: Total;
  readonly scan?: PageScan | undefined;
}

export function Pager({ pages, rows, pageRows, next, total, scan }: PagerProps) {
  const before = pages.number === undefined ? undefined : (pages.number - 1) * pageRows;
  const position =
    before === undefined || rows === 0
      ? pagerText.count(rows, formatTotal(total))
      : pagerText.range(before + 1, before + rows, formatTotal(total));
  const shown = scan === undefined ? position : pagerText.scanned(rows, scan);
  return (
    <nav className={styles.pager} aria-label={pagerText.label}>
      <span className={styles.position}>{pages.isLoading ? pagerText.waiting : shown}</span>
      {pages.number === undefined ? (
        <Button size="small" onClick={pages.first}>
          {pagerText.first}
        </Button>
      ) : (
        <PreviousButton pages={pages} />
      )}
      <NextButton pages={pages} next={next} />
    </nav>
  );
}

interface PreviousButtonProps {
  readonly pages: Pagination;
  readonly label?: string;
}

/** Both page buttons use `aria-disabled`, because `disabled` would drop keyboard focus on the first or last page. */
export function PreviousButton({ pages, label = pagerText.previous }: PreviousButtonProps) {
  const isFirst = pages.number === 1;
  return (
    <Button size="small" aria-disabled={isFirst} onClick={() => !isFirst && pages.previous()}>
      <Icon name="previous" size={12} />
      {label}
    </Button>
  );
}

interface NextButtonProps {
  readonly pages: Pagination;
  readonly next: string | undefined;
  readonly label?: string;
}

export function NextButton({ pages, next, label = pagerText.next }: NextButtonProps) {
  return (
    <Button
      size="small"
      aria-disabled={next === undefined || pages.isLoading}
      onClick={() => next !== undefined && pages.next(next)}
    >
      {label}
      <Icon name="next" size={12} />
    </Button>
  );
}
