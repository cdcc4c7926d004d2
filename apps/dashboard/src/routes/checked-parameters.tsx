import { nearMiss } from '@holdfast/contract/internal/filter';
import type { ReactNode } from 'react';
import { Link, Redirect, useLocation, useSearch } from 'wouter';
import { useQueueNames } from '../api/overview.js';
import { Banner } from '../components/feedback/banner.js';
import { PageHeader } from '../components/page-header.js';
import { VisibleText } from '../components/text/visible-text.js';
import { visibleName, visibleText } from '../format/untrusted-text.js';
import { parseParameters } from './page-parameters.js';
import { paramOf, withParams } from './search-params.js';

const text = {
  invalid: 'Invalid link',
  withoutInvalid: 'Open the page without that filter',
  unknownQueue: (queue: string) => `Unknown queue "${queue}"`,
  suggestion: (queue: string) => `Did you mean "${queue}"?`,
} as const;

/** The parameter that names a queue. The Jobs page gets its suggestions from the server. */
const QUEUE_PARAMETERS: Readonly<Record<string, string>> = {
  '/queue': 'name',
  '/dead': 'queue',
  '/schedules': 'queue',
  '/schedule': 'queue',
};

/** Shows a page only if it applies every parameter of the URL. */
export function CheckedParameters({ children }: { readonly children: ReactNode }) {
  const [path] = useLocation();
  const search = useSearch();
  const { params, problems } = parseParameters(path, search);
  const href = `${path}${withParams(params.toString(), {})}`;
  if (problems.length > 0) {
    return (
      <>
        <PageHeader title={text.invalid} />
        <Banner tone="danger" title={visibleText(problems.join(' '))}>
          <Link href={href}>{text.withoutInvalid}</Link>
        </Banner>
      </>
    );
  }
  if (href !== `${path}${withParams(search, {})}`) return <Redirect to={href} replace />;
  return (
    <>
      <QueueSuggestion path={path} search={search} />
      {children}
    </>
  );
}

function QueueSuggestion({ path, search }: { readonly path: string; readonly search: string }) {
  const queues = useQueueNames();
  const parameter = QUEUE_PARAMETERS[path];
  const queue = parameter && paramOf(search, parameter);
  if (!parameter || !queue) return null;
  const similar = nearMiss(queue, queues);
  if (similar === undefined) return null;
  return (
    <Banner tone="caution" title={text.unknownQueue(visibleName(queue))}>
      <Link href={`${path}${withParams(search, { [parameter]: similar })}`}>
        <VisibleText text={text.suggestion(similar)} />
      </Link>
    </Banner>
  );
}
