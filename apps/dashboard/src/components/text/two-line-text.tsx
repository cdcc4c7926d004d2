import { escapeOuterSpace, visibleName } from '../../format/untrusted-text.js';
import styles from './two-line-text.module.css';
import { VisibleText } from './visible-text.js';

/** Text clamped to two lines, with the full text in a tooltip. */
export function TwoLineText({ text }: { readonly text: string }) {
  return (
    <span className={styles.lines} title={visibleName(text)}>
      <VisibleText text={escapeOuterSpace(text)} />
    </span>
  );
}
