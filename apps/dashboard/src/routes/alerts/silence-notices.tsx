import type { AlertSilence } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { silencesQuery, useSilenceAlert } from '../../api/alerts.js';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { ActionButton } from '../actions/action-button.js';
import { showFailureToast } from '../actions/action-failure.js';
import { alertsText as text } from './alerts-text.js';

/** A banner for each silence of a whole queue or of all alerts, during which a new problem notifies nobody. */
export function SilenceNotices() {
  const silences = useQuery(silencesQuery(useRefresh(SLOW_REFRESH_MS))).data ?? [];
  return silences
    .filter(({ key }) => key === '*' || key.startsWith('queue:'))
    .map((silence) => <SilenceNotice key={silence.key} silence={silence} />);
}

function SilenceNotice({ silence }: { readonly silence: AlertSilence }) {
  const { key, actor, untilMs } = silence;
  const setSilence = useSetSilence(key, silence);
  const action = (
    <ActionButton requiredRole="operator" size="small" onAction={() => setSilence(0)}>
      {text.endSilence}
    </ActionButton>
  );
  return (
    <Banner tone="caution" title={visibleText(text.silencedScope(key))} action={action}>
      <VisibleText text={text.silencedBy(actor, untilMs)} />
    </Banner>
  );
}

/** A duration of 0 ends the silence. */
export function useSetSilence(key: string, shown: AlertSilence | undefined): (durationMs: number) => void {
  const { mutateAsync } = useSilenceAlert();
  return (durationMs) =>
    void mutateAsync({ key, durationMs, expected: shown ?? null }).catch((error: unknown) =>
      showFailureToast(error, durationMs === 0 ? text.endSilence : text.silence),
    );
}
