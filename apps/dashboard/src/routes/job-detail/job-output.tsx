import type { JobResponse } from '@holdfast/contract';
import { type UIEvent, useLayoutEffect, useRef, useState } from 'react';
import { Button } from '../../components/controls/button.js';
import { CopyButton } from '../../components/controls/copy-button.js';
import { ScrollRegion } from '../../components/scroll-region.js';
import { VisibleText } from '../../components/text/visible-text.js';
import styles from './job-output.module.css';
import { jobText } from './job-text.js';

/** Scroll positions are fractional when the page is zoomed. */
const END_TOLERANCE_PX = 4;

interface OutputProps {
  readonly stream: NonNullable<JobResponse['stream']>;
}

/** What the job has streamed. It is not a live region, which a screen reader would read again after every refresh. */
export function JobOutput({ stream }: OutputProps) {
  const { output } = jobText;
  return (
    <section>
      <header className={styles.header}>
        <h3>
          {output.title} <span className={styles.count}>{output.count(stream.count)}</span>
        </h3>
        {Boolean(stream.text) && (
          <CopyButton text={stream.text ?? ''} label={output.copy} copiedLabel={jobText.copied} />
        )}
      </header>
      <div role="status">{stream.incomplete && <p className={styles.incomplete}>{output.incomplete}</p>}</div>
      {stream.text === undefined && <p className={styles.note}>{output.hidden}</p>}
      {Boolean(stream.text) && <OutputText stream={stream} />}
    </section>
  );
}

/** Follows the end of the text, unless the user has scrolled up. */
function OutputText({ stream }: OutputProps) {
  const region = useRef<HTMLElement>(null);
  const [isFollowing, setFollowing] = useState(true);
  const [shown, setShown] = useState(stream);
  // Truncated text loses its first lines as it grows, which would move the lines that the user is reading.
  if (shown !== stream && (isFollowing || !stream.truncated)) setShown(stream);

  // biome-ignore lint/correctness/useExhaustiveDependencies: new text moves the end.
  useLayoutEffect(() => {
    if (isFollowing && region.current) region.current.scrollTop = region.current.scrollHeight;
    else if (region.current && isAtEnd(region.current)) setFollowing(true);
  }, [isFollowing, shown.text]);

  const follow = () => {
    setFollowing(true);
    // The button is about to disappear.
    region.current?.focus({ preventScroll: true });
  };
  const onScroll = ({ currentTarget }: UIEvent<HTMLElement>) => setFollowing(isAtEnd(currentTarget));
  return (
    <>
      {shown.truncated && <p className={styles.note}>{jobText.output.truncated}</p>}
      <div className={styles.frame}>
        <ScrollRegion ref={region} className={styles.body} label={jobText.output.title} onScroll={onScroll}>
          <pre className={styles.text}>
            <VisibleText text={shown.text ?? ''} lines />
          </pre>
        </ScrollRegion>
        {!isFollowing && (
          <div className={styles.follow}>
            <Button size="small" onClick={follow}>
              {shown.text === stream.text ? jobText.output.follow : jobText.output.followChanged}
            </Button>
          </div>
        )}
      </div>
    </>
  );
}

function isAtEnd({ scrollHeight, scrollTop, clientHeight }: HTMLElement): boolean {
  return scrollHeight - scrollTop - clientHeight <= END_TOLERANCE_PX;
}
