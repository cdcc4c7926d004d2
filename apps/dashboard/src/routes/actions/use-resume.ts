import type { GroupResumeBody } from '@holdfast/contract';
import { useResumeQueue } from '../../api/actions.js';
import { showToast } from '../../components/feedback/toasts.js';
import { visibleText } from '../../format/untrusted-text.js';
import { showFailureToast } from './action-failure.js';
import { actionText } from './action-text.js';

export interface ResumeRequest extends Pick<GroupResumeBody, 'queue' | 'expected'> {
  readonly group?: string | undefined;
}

/**
 * Resumes a queue or one of its groups without confirmation, since pausing again undoes it. Reports the result in a
 * toast, because the calling palette or dialog may have closed by then.
 */
export function useResume(): (request: ResumeRequest) => void {
  const resume = useResumeQueue();
  return (request) => {
    const name = visibleText(request.group ?? request.queue);
    void resume.mutateAsync(request).then(
      ({ resumed }) =>
        showToast({ tone: 'done', text: resumed ? actionText.resumed(name) : actionText.wasNotPaused(name) }),
      (error: unknown) => showFailureToast(error, actionText.resumeQueue(name)),
    );
  };
}
