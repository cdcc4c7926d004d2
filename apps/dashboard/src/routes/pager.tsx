import type { PageScan, Total } from '@holdfast/contract';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { Button } from '../components/controls/button.js';
import { Icon } from '../components/icon.js';
import { formatCount, formatNoun, formatTotal } from '../format/number.js';
import styles from './pager.module.css';
import type { Pagination } from './pagination.js';

/** Space for the top bar and for what precedes a list, such as its heading. */
const ABOVE_LIST_PX = 120;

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
      : pagerText.range(before + 1, before + rows, formatTotal(includingPages(total, before + rows)));
  const shown = scan === undefined ? position : pagerText.scanned(rows, scan);
  return (
    <nav className={styles.pager} aria-label={pagerText.label}>
      <span className={styles.position}>{pages.isLoading ? pagerText.waiting : shown}</span>
      <PreviousButton pages={pages} />
      <NextButton pages={pages} next={next} />
    </nav>
  );
}

/** A lower bound may count only the current page. */
function includingPages(total: Total, listed: number): Total {
  return total.relation === 'exact' ? total : { ...total, value: Math.max(total.value, listed) };
}

interface PreviousButtonProps {
  readonly pages: Pagination;
  readonly label?: string;
}

/** Leads to the first page if the previous one is unknown. */
export function PreviousButton({ pages, label = pagerText.previous }: PreviousButtonProps) {
  const isKnown = pages.number !== undefined;
  return (
    <PageButton pages={pages} disabled={pages.number === 1} onTurn={isKnown ? pages.previous : pages.first}>
      {isKnown && <Icon name="previous" size={12} />}
      {isKnown ? label : pagerText.first}
    </PageButton>
  );
}

interface NextButtonProps {
  readonly pages: Pagination;
  readonly next: string | undefined;
  readonly label?: string;
}

export function NextButton({ pages, next, label = pagerText.next }: NextButtonProps) {
  return (
    <PageButton pages={pages} disabled={next === undefined || pages.isLoading} onTurn={() => pages.next(next!)}>
      {label}
      <Icon name="next" size={12} />
    </PageButton>
  );
}

interface PageButtonProps {
  readonly pages: Pagination;
  readonly disabled: boolean;
  readonly onTurn: () => void;
  readonly children: ReactNode;
}

/**
 * Scrolls to the start of the list once the new page has loaded. The button's parent must directly follow the list.
 * It uses `aria-disabled`, because `disabled` would drop keyboard focus on the first or last page.
 */
function PageButton({ pages: { cursor, isLoading }, disabled, onTurn, children }: PageButtonProps) {
  const turned = useRef<{ readonly from: string | undefined; readonly pager: Element | null }>(undefined);
  useLayoutEffect(() => {
    if (turned.current === undefined || turned.current.from === cursor || isLoading) return;
    const list = turned.current.pager?.previousElementSibling;
    turned.current = undefined;
    if (list) scrollUpTo(list);
  }, [cursor, isLoading]);
  return (
    <Button
      size="small"
      aria-disabled={disabled}
      onClick={({ currentTarget }) => {
        if (disabled) return;
        turned.current = { from: cursor, pager: currentTarget.parentElement };
        onTurn();
      }}
    >
      {children}
    </Button>
  );
}

/** A list that begins near the top of the page is shown with the page's title and filters. */
function scrollUpTo(list: Element): void {
  const top = list.getBoundingClientRect().top + window.scrollY;
  window.scrollTo({ top: top < window.innerHeight / 2 ? 0 : Math.min(window.scrollY, top - ABOVE_LIST_PX) });
}
