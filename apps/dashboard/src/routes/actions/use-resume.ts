import { useResumeQueue } from '../../api/actions.js';
import { showToast } from '../../components/feedback/toasts.js';
import { visibleText } from '../../format/untrusted-text.js';
import { actionText } from './action-text.js';
import { showFailureToast } from './use-submit-action.js';

/**
 * Resumes a queue without confirmation, since pausing again undoes it. Reports the result in a toast, because the
 * calling palette or dialog may have closed by then.
 */
export function useResume(): (queue: string) => void {
  const resume = useResumeQueue();
  return (queue) =>
    void resume.mutateAsync({ queue }).then(({ resumed }) => {
      const text = resumed ? actionText.resumed(visibleText(queue)) : actionText.wasNotPaused(visibleText(queue));
      showToast({ tone: 'done', text });
    }, showFailureToast);
}
