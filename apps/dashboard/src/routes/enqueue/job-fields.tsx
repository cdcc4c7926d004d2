import type { EnqueueTarget } from '@holdfast/contract';
import { type ChangeEvent, useId } from 'react';
import { visibleName } from '../../format/untrusted-text.js';
import { InputField } from '../actions/action-form.js';
import form from '../actions/action-form.module.css';
import styles from './enqueue.module.css';
import { enqueueText } from './enqueue-text.js';
import type { JobDraft } from './job-draft.js';

interface JobFieldsProps {
  readonly targets: readonly EnqueueTarget[];
  readonly draft: JobDraft;
  readonly onChange: (draft: JobDraft) => void;
}

export function JobFields({ targets, draft, onChange }: JobFieldsProps) {
  const namesId = useId();
  const jobs = targets.find(({ queue }) => queue === draft.queue)?.jobs ?? [];
  const bind = (field: keyof JobDraft) => ({
    value: draft[field],
    onChange: ({ target }: ChangeEvent<{ value: string }>) => onChange({ ...draft, [field]: target.value }),
  });
  return (
    <>
      <div className={styles.pair}>
        <label className={form.field}>
          <span>{enqueueText.queue}</span>
          {/* biome-ignore lint/a11y/noAutofocus: the first field of a dialog. */}
          <select autoFocus {...bind('queue')}>
            {draft.queue === '' && <option value="">{enqueueText.chooseQueue}</option>}
            <Options values={targets.map(({ queue }) => queue)} />
          </select>
        </label>
        <label className={form.field}>
          <span>{enqueueText.name}</span>
          <input list={namesId} autoComplete="off" spellCheck={false} {...bind('name')} />
        </label>
      </div>
      <datalist id={namesId}>
        <Options values={jobs.map(({ name }) => name)} />
      </datalist>
      <p role="status" className={form.hint}>
        {nameHint(jobs, draft.name.trim())}
      </p>
      <label className={form.field}>
        <span>{enqueueText.payload}</span>
        <textarea className={styles.payload} spellCheck={false} {...bind('payload')} />
      </label>
      <div className={styles.options}>
        <InputField label={enqueueText.delay} inputMode="decimal" {...bind('delaySeconds')} />
        <InputField label={enqueueText.priority} inputMode="numeric" {...bind('priority')} />
        <InputField label={enqueueText.retryFor} inputMode="decimal" {...bind('retryForSeconds')} />
        <InputField label={enqueueText.group} {...bind('group')} />
        <InputField label={enqueueText.cost} inputMode="numeric" {...bind('cost')} />
      </div>
    </>
  );
}

function Options({ values }: { readonly values: readonly string[] }) {
  return values.map((value) => (
    <option key={value} value={value}>
      {visibleName(value)}
    </option>
  ));
}

function nameHint(jobs: EnqueueTarget['jobs'], name: string): string | undefined {
  if (name === '') return undefined;
  const job = jobs.find((known) => known.name === name);
  if (job === undefined) return jobs.length === 0 ? enqueueText.noSchema : enqueueText.unknownName;
  return job.hasSchema ? enqueueText.hasSchema : enqueueText.noSchema;
}
