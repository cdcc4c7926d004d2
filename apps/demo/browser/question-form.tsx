import { type ReactNode, type SubmitEvent, useState } from 'react';

const FAILURES = [
  { value: 'never', label: 'Works' },
  { value: 'once', label: 'Fails once' },
  { value: 'always', label: 'Always fails' },
] as const;

export type Failure = (typeof FAILURES)[number]['value'];

interface QuestionFormProps {
  readonly busy: boolean;
  readonly onAsk: (text: string, failure: Failure) => void;
  readonly onStop: () => void;
}

export function QuestionForm({ busy, onAsk, onStop }: QuestionFormProps): ReactNode {
  const [text, setText] = useState('Which rope suits a small boat?');
  const [failure, setFailure] = useState<Failure>('never');

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    onAsk(text, failure);
    setText('');
  }

  return (
    <form onSubmit={submit}>
      <label>
        Question
        <input required maxLength={2_000} value={text} onChange={({ target }) => setText(target.value)} />
      </label>
      <fieldset>
        <legend>For this question, the mock model</legend>
        {FAILURES.map(({ value, label }) => (
          <label key={value}>
            <input type="radio" name="failure" checked={failure === value} onChange={() => setFailure(value)} />
            {label}
          </label>
        ))}
      </fieldset>
      <div className="buttons">
        <button type="submit" disabled={busy}>
          Send
        </button>
        <button type="button" disabled={!busy} onClick={onStop}>
          Stop
        </button>
      </div>
    </form>
  );
}
