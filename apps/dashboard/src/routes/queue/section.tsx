import type { ComponentProps, ReactNode } from 'react';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Fold } from '../../components/fold.js';
import styles from './queue.module.css';

/** A folded part of a queue's page. One with an `id` can be revealed. */
export function Section({ id, ...fold }: ComponentProps<typeof Fold> & { readonly id?: 'groups' | 'limits' }) {
  return (
    <section id={id} className={styles.section} aria-label={fold.title}>
      <Fold {...fold} />
    </section>
  );
}

/** The content of a section, with a line that says what it is based on. */
export function SectionBody({ note, children }: { readonly note: string; readonly children?: ReactNode }) {
  return (
    <>
      <p className={styles.note}>{note}</p>
      {children && <div className={classNames(table.frame, styles.panel, styles.body)}>{children}</div>}
    </>
  );
}

/** Opens a section, scrolls to it and focuses its field or heading, unless the operator is already working in it. */
export function revealSection(id: 'groups' | 'limits'): void {
  const details = document.querySelector<HTMLDetailsElement>(`#${id} details`);
  if (details === null || (details.open && details.contains(document.activeElement))) return;
  const show = () => {
    details.scrollIntoView({ block: 'center' });
    const field = details.querySelector('input');
    (field ?? details.querySelector('summary'))?.focus({ preventScroll: true });
    field?.select();
  };
  // The content is rendered in response to the toggle event.
  if (details.open) show();
  else details.addEventListener('toggle', () => requestAnimationFrame(show), { once: true });
  details.open = true;
}
