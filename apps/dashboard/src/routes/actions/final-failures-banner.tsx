import type { FinalFailures } from '@holdfast/contract';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { actionText } from './action-text.js';

/** Warns before a retry that is unlikely to help. */
export function FinalFailuresBanner({ total, sample }: FinalFailures) {
  return (
    <Banner tone="caution" title={actionText.diesAgain(total)}>
      <VisibleText text={actionText.finalFailure(sample[0]!.step, total > 1)} />
    </Banner>
  );
}
