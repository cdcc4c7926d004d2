import type { ChangeEvent } from 'react';
import { formatRateLimit } from '../../../format/limit-text.js';
import { formatCount } from '../../../format/number.js';
import { InputField } from '../../actions/action-form.js';
import form from '../../actions/action-form.module.css';
import type { LimitDraft, LimitMode } from './limit-draft.js';
import type { LimitSubject } from './limit-subject.js';
import styles from './limits.module.css';
import { limitsText } from './limits-text.js';

const text = limitsText.form;

interface LimitFieldsProps {
  readonly subject: LimitSubject;
  readonly draft: LimitDraft;
  readonly onChange: (draft: LimitDraft) => void;
}

export function LimitFields({ subject: { target, limits, inherited }, draft, onChange }: LimitFieldsProps) {
  const bind = <Field extends Exclude<keyof LimitDraft, 'spread'>>(field: Field) => ({
    value: draft[field],
    onChange: (event: ChangeEvent<{ value: string }>) => onChange({ ...draft, [field]: event.target.value }),
  });
  const concurrency = inherited.concurrency ? formatCount(inherited.concurrency) : undefined;
  const rate = inherited.rate ? formatRateLimit(inherited.rate) : undefined;
  return (
    <>
      {/* An ordered group runs one job at a time. An earlier override stays visible, so that it can be removed. */}
      {(!limits.ordered || draft.concurrencyMode !== 'inherit') && (
        <ModeField
          label={limitsText.concurrency}
          inherit={text.inherit(target, concurrency)}
          {...bind('concurrencyMode')}
        />
      )}
      {draft.concurrencyMode === 'custom' && (
        <InputField label={text.concurrency} inputMode="numeric" {...bind('concurrency')} />
      )}
      <ModeField label={limitsText.rate} inherit={text.inherit(target, rate)} {...bind('rateMode')} />
      {draft.rateMode === 'custom' && (
        <>
          <div className={styles.pair}>
            <InputField label={text.max} inputMode="numeric" {...bind('max')} />
            <InputField label={text.period} inputMode="decimal" {...bind('perSeconds')} />
          </div>
          <label className={styles.check}>
            <input
              type="checkbox"
              checked={draft.spread}
              onChange={() => onChange({ ...draft, spread: !draft.spread })}
            />
            {text.spread}
          </label>
        </>
      )}
      {(target.kind === 'group' || target.kind === 'groups') && (
        <InputField label={text.weight(inherited.weight ?? 1)} inputMode="numeric" {...bind('weight')} />
      )}
    </>
  );
}

interface ModeFieldProps {
  readonly label: string;
  /** Describes the inherited value. */
  readonly inherit: string;
  readonly value: LimitMode;
  readonly onChange: (event: ChangeEvent<HTMLSelectElement>) => void;
}

function ModeField({ label, inherit, ...select }: ModeFieldProps) {
  return (
    <label className={form.field}>
      <span>{label}</span>
      <select {...select}>
        <option value="inherit">{inherit}</option>
        <option value="none">{limitsText.none}</option>
        <option value="custom">{text.custom}</option>
      </select>
    </label>
  );
}
