import { Chat, useChat } from '@ai-sdk/react';
import { type AnswerStatus, createChat } from '@holdfast/client/ai';
import { type UIMessage } from 'ai';
import { type ReactNode, useState } from 'react';
import { JobStatus } from './job-status.js';
import { type Failure, QuestionForm } from './question-form.js';

/** The shop has no accounts and no database, so the tab keeps a token of its own, and the finished messages. */
function openChat(onStatus: (job: AnswerStatus) => void): Chat<UIMessage> {
  sessionStorage.token ??= crypto.randomUUID();
  return createChat(Chat, {
    id: 'assistant',
    api: '/answers',
    headers: { Authorization: `Bearer ${sessionStorage.token}` },
    messages: JSON.parse(sessionStorage.messages ?? '[]'),
    onFinish: ({ messages }) => sessionStorage.setItem('messages', JSON.stringify(messages)),
    onStatus,
  });
}

export function Assistant(): ReactNode {
  const [job, setJob] = useState<AnswerStatus>();
  const [chat] = useState(() => openChat(setJob));
  const { messages, sendMessage, stop, status, error } = useChat({ chat, resume: true });
  const busy = status === 'submitted' || status === 'streaming';

  function ask(text: string, failure: Failure): void {
    setJob(undefined);
    void sendMessage({ text }, { body: { failure } });
  }

  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll the messages. */}
      <div id="messages" role="log" aria-label="Messages" aria-busy={busy} tabIndex={0}>
        <div>
          {messages.length === 0 && <p className="faint">Ask about ropes, anchors or your order.</p>}
          {messages.map((message) => (
            <Message key={message.id} message={message} active={busy && message === messages.at(-1)} />
          ))}
        </div>
      </div>
      <JobStatus job={job} error={error} />
      <QuestionForm busy={busy} onAsk={ask} onStop={stop} />
    </>
  );
}

function Message({ message, active }: { readonly message: UIMessage; readonly active: boolean }): ReactNode {
  const texts = message.parts.filter((part) => part.type === 'text');
  // An answer that was stopped, or whose last attempt failed, keeps its partial text.
  const unfinished = !active && texts.some(({ state }) => state === 'streaming');
  return (
    <article className={`message ${message.role}`}>
      <h3>
        {message.role === 'user' ? 'You' : 'Assistant'}
        {unfinished && ' (unfinished)'}
      </h3>
      <p>{texts.map(({ text }) => text).join('')}</p>
    </article>
  );
}
