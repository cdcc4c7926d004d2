import type { UIMessage } from 'ai';
import type { ChatRoutes } from './chat-routes.js';
import { load, save } from './tab-storage.js';

/** What a reload needs to know about a request whose answer has not ended. */
export interface SavedTurn {
  /** The question and any later messages, as they were sent. */
  readonly messages: UIMessage[];
  /** The id of the message before the question. */
  readonly previousId: string | undefined;
  /** The id of the message that the request has edited or continues. */
  readonly messageId: string | undefined;
  /** Set if the messages lack their files, which did not fit in the storage. */
  readonly lacksFiles?: true;
  /** Missing until the POST returns. */
  jobId?: string;
}

export interface Turn {
  readonly key: string;
  readonly saved: SavedTurn;
  readonly routes: ChatRoutes;
  /** The job's id, or `undefined` if a reload has interrupted the POST. */
  readonly started: Promise<string | undefined>;
  /** Stops the chat that shows the answer. */
  reader?: AbortController;
}

/** A component that is mounted again creates another chat object, which must take over from the first. */
const turns = new Map<string, Turn>();

export function currentTurn(key: string, routes: ChatRoutes): Turn | undefined {
  const saved = turns.has(key) ? undefined : load<SavedTurn>(key);
  if (saved) turns.set(key, { key, saved, routes, started: Promise.resolve(saved.jobId) });
  return turns.get(key);
}

/** Starts a job. The question is saved first, so that a reload during the POST does not lose it. */
export function startTurn(
  key: string,
  routes: ChatRoutes,
  { messages, messageId }: { messages: UIMessage[]; messageId: string | undefined },
  body: object,
): Turn {
  const answered = messages.slice(0, messages.findIndex(({ id }) => id === messageId) + 1 || undefined);
  const first = Math.max(
    answered.findLastIndex(({ role }) => role === 'user'),
    0,
  );
  const saved: SavedTurn = { messages: copy(messages.slice(first)), previousId: messages[first - 1]?.id, messageId };
  const store = (): void => {
    const withoutFiles = saved.messages.map((message) => ({
      ...message,
      parts: message.parts.filter(({ type }) => type !== 'file'),
    }));
    if (turns.get(key) === turn) save(key, saved, { ...saved, messages: withoutFiles, lacksFiles: true });
  };
  const turn: Turn = { key, saved, routes, started: routes.start(body) };
  turns.set(key, turn);
  store();
  turn.started.then(
    (jobId) => {
      saved.jobId = jobId as string;
      store();
    },
    // A reload also fails the request, but without a status.
    (error) => error?.status && endTurn(turn),
  );
  return turn;
}

export function endTurn(turn: Turn): void {
  if (turns.get(turn.key) !== turn) return;
  turns.delete(turn.key);
  save(turn.key);
}

/** Cancels the job as soon as its id is known. */
export function cancelTurn(turn: Turn): void {
  endTurn(turn);
  turn.reader?.abort();
  turn.started.then(
    (jobId) => (jobId ? turn.routes.cancel(jobId) : undefined),
    () => {},
  );
}

/** Returns the conversation as it was sent. The application's messages may have the question, or an answer to it. */
export function withTurn(loaded: UIMessage[], { messages, previousId, lacksFiles }: SavedTurn): UIMessage[] {
  const indexOf = (id: string | undefined): number => loaded.findIndex((message) => message.id === id);
  const question = indexOf(messages[0]?.id);
  const earlier = loaded.slice(0, question >= 0 ? question : indexOf(previousId) + 1 || undefined);
  const sent = copy(messages);
  if (lacksFiles && question >= 0) sent[0] = loaded[question] as UIMessage;
  return [...earlier, ...sent];
}

/** Returns a copy of the assistant's message that the job continues, as it was before the job. */
export function continuedMessage({ messages, messageId }: SavedTurn): UIMessage | undefined {
  const message = messages.find(({ id }) => id === messageId) ?? messages.at(-1);
  return message?.role === 'assistant' ? copy(message) : undefined;
}

/** `structuredClone` rejects the proxies in which Vue and Svelte keep messages. */
function copy<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value));
}
