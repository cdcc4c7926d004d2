// The page around the manual's browser code. Its query selects what it shows.
import { follow } from '@holdfast/client';
import { lastAssistantMessageIsCompleteWithApprovalResponses } from 'ai';
import { createElement as h, StrictMode, useEffect, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { useAnswers } from './browser/use-answers.js';

const query = new URLSearchParams(location.search);
const headers = () => ({ authorization: `Bearer ${sessionStorage.token ?? query.get('user') ?? 'ada'}` });
const button = (name, onClick) => h('button', { type: 'button', onClick: () => void onClick() }, name);

const prepareBody = ({ id, messages }) => ({ id, messages: messages.slice(-1) });

function Chat() {
  const options = { sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses };
  const chat = useAnswers('chat', {
    ...options,
    ...(query.has('api') && { api: query.get('api') }),
    ...(query.get('api') === '/long' && { prepareBody }),
    headers,
    onToolCall({ toolCall: { toolName, toolCallId } }) {
      if (toolName !== 'locate') return;
      sessionStorage.toolRuns = Number(sessionStorage.toolRuns ?? 0) + 1;
      chat.addToolOutput({ tool: toolName, toolCallId, output: 'Paris' });
    },
  });
  const show = (part) => {
    if (part.type === 'file') return h('img', { src: part.url });
    if (part.state !== 'approval-requested') return part.toolCallId ? `[${part.type} ${part.state}]` : part.text;
    return button('Approve', () => chat.addToolApprovalResponse({ id: part.approval.id, approved: true }));
  };
  return h(
    'section',
    null,
    button('Ask', () => chat.sendMessage({ text: globalThis.question })),
    button('Stop', chat.stop),
    button('Regenerate', chat.regenerate),
    h('p', { role: 'status' }, chat.isRetrying ? 'retrying' : chat.status),
    chat.error && h('p', { role: 'alert' }, chat.error.message),
    ...chat.messages.map(({ id, role, parts }) => h('article', { key: id }, `${role}: `, ...parts.map(show))),
  );
}

function ChatPage() {
  const [isOpen, setOpen] = useState(true);
  return h(
    'div',
    null,
    button(isOpen ? 'Close' : 'Open', () => setOpen(!isOpen)),
    isOpen && h(Chat),
  );
}

function Build({ id }) {
  const [text, setText] = useState('');
  useEffect(() => {
    const leave = new AbortController();
    const read = async () => {
      for await (const { all, status } of follow(`/builds/${id}/stream`, { headers, signal: leave.signal })) {
        setText(`${status}: ${all.join(', ')}`);
      }
    };
    read().catch((error) => leave.signal.aborted || reportError(error));
    return () => leave.abort();
  }, [id]);
  return h('article', null, text);
}

const main = document.querySelector('main');
if (query.has('server'))
  document.head.append(Object.assign(document.createElement('base'), { href: query.get('server') }));

if (query.has('build') || query.has('export')) {
  main.innerHTML = '<pre></pre><progress max="100"></progress><p role="status"></p><p role="alert"></p>';
  const [output, bar, label, outcome] = main.children;
  // The manual's scripts use these names without declaring them.
  Object.assign(globalThis, { id: query.get('build') ?? query.get('export'), headers, output, bar, label });
  const script = query.has('build') ? import('./browser/show-build.js') : import('./browser/show-progress.js');
  outcome.textContent = await script.then(
    () => 'ended',
    (error) => `failed with ${error.status ?? error}`,
  );
} else {
  const builds = query.get('builds')?.split(',');
  createRoot(main).render(h(StrictMode, null, builds?.map((id) => h(Build, { key: id, id })) ?? h(ChatPage)));
}
