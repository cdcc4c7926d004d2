import { visibleParts } from '../../format/untrusted-text.js';
import styles from './visible-text.module.css';

/** Parts beyond this limit are rendered as one unstyled string, so that text full of escapes cannot freeze the page. */
const PARTS_MAX = 1000;

/** Renders untrusted text with bidi isolation. Invisible and deceptive characters appear as escapes. */
export function VisibleText({ text, lines = false }: { readonly text: string; readonly lines?: boolean }) {
  const parts = visibleParts(text, lines);
  return (
    <bdi>
      {parts.slice(0, PARTS_MAX).map((part, index) =>
        part.escaped ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: parts have no other identity.
          <span key={index} className={styles.escape}>
            {part.text}
          </span>
        ) : (
          part.text
        ),
      )}
      {parts.length > PARTS_MAX &&
        parts
          .slice(PARTS_MAX)
          .map((part) => part.text)
          .join('')}
    </bdi>
  );
}
