import { SelectField } from '../../../components/controls/field.js';
import { visibleName } from '../../../format/untrusted-text.js';
import { jobsText } from '../jobs-text.js';

interface QueueFilterProps {
  readonly queues: readonly string[];
  readonly queue: string | undefined;
  readonly onQueue: (queue: string | undefined) => void;
}

/** The queue in the URL is always listed, even if it does not exist. */
export function QueueFilter({ queues, queue, onQueue }: QueueFilterProps) {
  const names = queue === undefined || queues.includes(queue) ? queues : [queue, ...queues];
  return (
    <SelectField
      label={jobsText.queue}
      value={queue ?? ''}
      onChange={(event) => onQueue(event.target.value || undefined)}
    >
      <option value="">{jobsText.allQueues}</option>
      {names.map((name) => (
        <option key={name} value={name}>
          {visibleName(name)}
        </option>
      ))}
    </SelectField>
  );
}
