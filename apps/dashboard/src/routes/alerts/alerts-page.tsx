import type { AlertsResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { alertsQuery, useTestAlert } from '../../api/alerts.js';
import { Banner } from '../../components/feedback/banner.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { showToast } from '../../components/feedback/toasts.js';
import { PageHeader } from '../../components/page-header.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { ActionButton } from '../actions/action-button.js';
import { showFailureToast } from '../actions/action-failure.js';
import { AlertItem, SilenceButton } from './alert-item.js';
import styles from './alerts.module.css';
import { alertsText as text } from './alerts-text.js';
import { CurrentProblems } from './current-problems.js';
import { SilenceNotices } from './silence-notices.js';

export default function AlertsPage() {
  const query = useQuery(alertsQuery(useRefresh(SLOW_REFRESH_MS)));
  return (
    <>
      <PageHeader title={text.title}>
        {query.data?.configured && (
          <SilenceButton
            label={text.silenceAll}
            alertKey="*"
            silence={query.data.silences.find(({ key }) => key === '*')}
          />
        )}
        {query.data?.configured && <TestButton />}
      </PageHeader>
      <SilenceNotices />
      <CurrentProblems />
      <section className={styles.section}>
        <h2>{text.history}</h2>
        <QueryBoundary query={query} loading={<Skeleton rows={6} label={text.loading} />}>
          {(response) => <AlertList {...response} />}
        </QueryBoundary>
      </section>
    </>
  );
}

function TestButton() {
  const { mutateAsync, isPending } = useTestAlert();
  const fail = (detail: string) => showToast({ tone: 'failed', text: text.testFailed, detail });
  const send = () =>
    mutateAsync().then(
      ({ error }) => (error === undefined ? showToast({ tone: 'done', text: text.testSent }) : fail(error)),
      (error: unknown) => showFailureToast(error, text.test),
    );
  return (
    <ActionButton requiredRole="operator" onAction={() => isPending || send()}>
      {isPending ? text.testing : text.test}
    </ActionButton>
  );
}

function AlertList({ configured, deliveryError, alerts, more }: AlertsResponse) {
  return (
    <>
      {!configured && (
        <Banner tone="caution" title={text.notConfigured}>
          {text.setUp}
        </Banner>
      )}
      {deliveryError !== undefined && (
        <Banner tone="danger" title={text.undelivered}>
          <VisibleText text={deliveryError} />
        </Banner>
      )}
      {alerts.length === 0 ? (
        configured && <p className={styles.none}>{text.empty}</p>
      ) : (
        <ul className={styles.alerts} aria-label={text.title}>
          {alerts.map((alert) => (
            <AlertItem key={alert.id} alert={alert} />
          ))}
        </ul>
      )}
      {more && <p className={styles.detail}>{text.more}</p>}
    </>
  );
}
