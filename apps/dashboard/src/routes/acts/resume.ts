import { useResumeQueue } from '../../api/acts.js';
import { showToast } from '../../components/toasts.js';
import { visibleText } from '../../format/hostile-text.js';
import { actText } from './act-text.js';
import { tellFailure } from './answered-act.js';

/**
 * Resumes a queue without confirmation, since pausing again undoes it. Reports the result in a toast, because the
 * calling palette or dialog may have closed by then.
 */
export function useResumeNow(): (queue: string) => void {
  const resume = useResumeQueue();
  return (queue) =>
    void resume.mutateAsync({ queue }).then(({ resumed }) => {
      const text = resumed ? actText.resumed(visibleText(queue)) : actText.wasNotPaused(visibleText(queue));
      showToast({ tone: 'done', text });
    }, tellFailure);
}
