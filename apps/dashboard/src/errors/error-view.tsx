import { ApiProblem } from '../api/problem.js';
import { Button } from '../components/controls/button.js';
import { Banner } from '../components/feedback/banner.js';
import { Icon } from '../components/icon.js';
import { VisibleText } from '../components/text/visible-text.js';
import { formatClock } from '../format/time.js';
import { ChunkLoadError } from './chunk-load-error.js';
import styles from './error-view.module.css';

const text = {
  couldNotRefresh: (sinceMs: number) => `Could not refresh: showing data from ${formatClock(sinceMs)}`,
  retry: 'Try again',
  unexpected: 'Unexpected dashboard error',
  chunkLoadFailed: 'Part of the dashboard could not be loaded',
  code: 'Code',
  request: 'Request ID',
} as const;

interface ErrorProps {
  readonly error: Error;
  readonly onRetry: () => void;
}

/** Shown above stale data when a refetch fails. */
export function RefreshErrorBanner({ error, onRetry, sinceMs }: ErrorProps & { readonly sinceMs: number }) {
  return (
    <Banner tone="danger" title={text.couldNotRefresh(sinceMs)} action={<RetryButton onRetry={onRetry} />}>
      <VisibleText text={error.message} lines /> <ErrorDetails error={error} />
    </Banner>
  );
}

interface ErrorViewProps extends ErrorProps {
  /** Use `h1` if the page has no heading of its own. */
  readonly heading?: 'h1' | 'h2';
}

/** Shown in place of content that could not be loaded. */
export function ErrorView({ error, onRetry, heading: Heading = 'h2' }: ErrorViewProps) {
  const title = titleOf(error);
  return (
    <div role="alert" className={styles.errorView}>
      <Heading className={styles.title}>
        <Icon name="warning" />
        <VisibleText text={title} />
      </Heading>
      <p className={styles.detail}>
        <VisibleText text={error.message} lines />
      </p>
      <p className={styles.properties}>
        <ErrorDetails error={error} />
      </p>
      <RetryButton onRetry={onRetry} />
    </div>
  );
}

function titleOf(error: Error): string {
  if (error instanceof ApiProblem) return error.title;
  return error instanceof ChunkLoadError ? text.chunkLoadFailed : text.unexpected;
}

function RetryButton({ onRetry }: { readonly onRetry: () => void }) {
  return (
    <Button size="small" onClick={onRetry}>
      {text.retry}
    </Button>
  );
}

/** The error code and request ID, for finding the request in the server's log. */
function ErrorDetails({ error }: { readonly error: Error }) {
  if (!(error instanceof ApiProblem)) return null;
  return (
    <span className={styles.properties}>
      {text.code} <code>{error.code}</code>
      {error.requestId !== '' && (
        <>
          {' · '}
          {text.request} <code>{error.requestId}</code>
        </>
      )}
    </span>
  );
}
