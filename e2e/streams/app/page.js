// The page around the manual's browser code. With `?id=` it follows that job, and otherwise it shows a chat.
import { createElement, StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { follow } from './browser/follow.js';
import { useJobChat } from './browser/use-job-chat.js';

const query = new URLSearchParams(location.search);
const headers = { authorization: `Bearer ${query.get('user')}` };
const [output, bar, state] = ['output', 'progress', '#state'].map((selector) => document.querySelector(selector));

function Chat() {
  const { messages, status, error, sendMessage } = useJobChat('chat', headers);
  const answers = messages.filter(({ role }) => role === 'assistant');
  return [
    createElement('button', { key: 'ask', type: 'button', onClick: () => sendMessage({ text: 'Why?' }) }, 'Ask'),
    createElement('p', { key: 'state', id: 'state' }, error?.message ?? status),
    ...answers.map(({ id, parts }) => createElement('output', { key: id, id }, parts.map(({ text }) => text).join(''))),
  ];
}

if (query.has('id')) {
  // The manual's fragments use these names without declaring them.
  Object.assign(globalThis, { follow, id: query.get('id'), headers, output, bar });
  state.textContent = await Promise.all([
    import('./browser/show-answer.js'),
    import('./browser/show-progress.js'),
  ]).then(
    () => 'ready',
    (error) => error.message,
  );
} else {
  createRoot(document.querySelector('main')).render(createElement(StrictMode, null, createElement(Chat)));
}
