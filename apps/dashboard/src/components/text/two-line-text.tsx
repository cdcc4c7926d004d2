import { visibleText } from '../../format/untrusted-text.js';
import styles from './two-line-text.module.css';
import { VisibleText } from './visible-text.js';

/** Text clamped to two lines, with the full text in a tooltip. */
export function TwoLineText({ text }: { readonly text: string }) {
  return (
    <span className={styles.lines} title={visibleText(text)}>
      <VisibleText text={text} />
    </span>
  );
}
