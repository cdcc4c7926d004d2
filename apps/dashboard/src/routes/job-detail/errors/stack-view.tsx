import type { JobError } from '@holdfast/contract';
import { detailTexts, endText, retryLimitOf } from '@holdfast/contract/internal/filter';
import { useMemo, useState } from 'react';
import { classNames } from '../../../components/class-names.js';
import { Button } from '../../../components/controls/button.js';
import { CopyButton } from '../../../components/controls/copy-button.js';
import { Icon } from '../../../components/icon.js';
import { ScrollRegion } from '../../../components/scroll-region.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatNoun } from '../../../format/number.js';
import { formatDateTime, isoTime } from '../../../format/time.js';
import { visibleText } from '../../../format/untrusted-text.js';
import styles from './errors.module.css';
import { type ParsedStack, parseStack, type StackSection } from './stack-frames.js';

const text = {
  libraries: (frames: number) => `${formatNoun(frames, 'frame')} in libraries`,
  causedBy: 'Caused by',
  anonymous: '(anonymous)',
  raw: 'Raw',
  frames: 'Frames',
  copy: 'Copy the stack trace',
  copied: 'Copied',
} as const;

interface StackViewProps {
  readonly error: JobError;
  /** The accessible name. Must be unique on the page. */
  readonly label: string;
  /** False if the page already says why the job was not retried. The copied text still says it. */
  readonly showsEnd?: boolean;
}

/**
 * An error's details, and the application's frames of the error and its causes. A stack without such frames is shown as
 * it is.
 */
export function StackView({ error, label, showsEnd = true }: StackViewProps) {
  const { message, stack = '' } = error;
  const [isRaw, setRaw] = useState(false);
  const parsed = useMemo(() => parseStack(stack), [stack]);
  const title = `${error.class}: ${message}`;
  const hasTrace = stack !== '' && stack !== title;
  const details = textsOf(error, formatDateTime, showsEnd);
  if (!hasTrace && details.length === 0) return null;
  const hasOwnFrames = parsed.sections.some(({ frames }) => frames.some(({ isOwn }) => isOwn));
  // Whoever reads the copy may be in another time zone.
  const copied = [stack || title, ...textsOf(error, (atMs) => isoTime(atMs) ?? '', true)].join('\n');
  return (
    <div className={styles.stack}>
      {details.length > 0 && (
        <p className={styles.details}>
          <VisibleText text={details.join(' ')} />
        </p>
      )}
      {hasTrace && (
        <ScrollRegion className={styles.trace} label={label}>
          {hasOwnFrames && !isRaw ? (
            <Frames stack={parsed} message={message} />
          ) : (
            <pre>
              <VisibleText text={stack} lines />
            </pre>
          )}
        </ScrollRegion>
      )}
      <div className={styles.tools}>
        {hasOwnFrames && (
          <Button variant="quiet" size="small" onClick={() => setRaw(!isRaw)}>
            {isRaw ? text.frames : text.raw}
          </Button>
        )}
        <CopyButton text={copied} label={text.copy} copiedLabel={text.copied} />
      </div>
    </div>
  );
}

function textsOf(error: JobError, timeText: (atMs: number) => string, withEnd: boolean): string[] {
  const end = withEnd && endText(error, retryLimitOf(error), timeText);
  return [...detailTexts(error, timeText), ...(end ? [end] : [])];
}

interface FramesProps {
  readonly stack: ParsedStack;
  readonly message: string;
}

function Frames({ stack: { sections, notes }, message }: FramesProps) {
  const [showsAll, setShowsAll] = useState(false);
  const libraryFrames = sections.flatMap(({ frames }) => frames).filter(({ isOwn }) => !isOwn).length;
  return (
    <>
      {sections.map((section, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: causes can repeat, and the sections have no state.
        <Section key={index} section={section} message={message} showsAll={showsAll} />
      ))}
      {notes.length > 0 && (
        <p className={styles.notes}>
          <VisibleText text={notes.join('\n')} lines />
        </p>
      )}
      {libraryFrames > 0 && (
        <button type="button" className={styles.more} aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          <Icon name={showsAll ? 'down' : 'next'} size={10} />
          {text.libraries(libraryFrames)}
        </button>
      )}
    </>
  );
}

interface SectionProps {
  readonly section: StackSection;
  readonly message: string;
  readonly showsAll: boolean;
}

function Section({ section: { cause, frames }, message, showsAll }: SectionProps) {
  const shown = frames.filter(({ isOwn }) => isOwn || showsAll);
  // The error's message usually quotes its cause, and then the cause's class is enough to identify it.
  const [causeClass = '', ...causeMessage] = cause?.split(': ') ?? [];
  const isQuoted = causeMessage.length > 0 && message.includes(causeMessage.join(': '));
  return (
    <>
      {cause !== undefined && !(isQuoted && shown.length === 0) && (
        <p className={styles.cause}>
          {text.causedBy} <VisibleText text={isQuoted ? causeClass : cause} />
        </p>
      )}
      <ol>
        {shown.map(({ called, place, source, isOwn }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: frames repeat in a recursion, and have no state.
          <li key={index} className={classNames(styles.frame, !isOwn && styles.library)}>
            <b>
              <VisibleText text={called || text.anonymous} />
            </b>{' '}
            <span title={visibleText(source)}>
              <VisibleText text={place} />
            </span>
          </li>
        ))}
      </ol>
    </>
  );
}
