import type { UIMessage } from 'ai';

/** A request whose answer has not ended. */
export interface Turn {
  readonly sent: SentMessages;
  /** Resolves to the job's id. It is missing after a reload. */
  readonly started?: Promise<string>;
  /** Stops the chat that shows the answer. */
  reader?: AbortController;
}

/** What a reload keeps of a turn. */
export interface SentMessages {
  /** The question and any later messages. */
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

export function sentMessages(messages: UIMessage[], messageId: string | undefined): SentMessages {
  const answered = messages.slice(0, indexOf(messages, messageId) + 1 || undefined);
  const question = answered.findLastIndex(({ role }, index) => role === 'user' || index === 0);
  return { messages: copy(messages.slice(question)), previousId: messages[question - 1]?.id, messageId };
}

export function withoutFiles(sent: SentMessages): SentMessages {
  const messages = sent.messages.map((message) => ({
    ...message,
    parts: message.parts.filter(({ type }) => type !== 'file'),
  }));
  return { ...sent, messages, lacksFiles: true };
}

/** Returns the conversation as it was sent. The application's messages may have the question, or an answer to it. */
export function asSent(loaded: UIMessage[], { messages, previousId, lacksFiles }: SentMessages): UIMessage[] {
  const question = indexOf(loaded, messages[0]?.id);
  if (question < 0) return loaded.slice(0, indexOf(loaded, previousId) + 1 || undefined).concat(copy(messages));
  const kept = lacksFiles ? 1 : 0;
  return loaded.slice(0, question + kept).concat(copy(messages.slice(kept)));
}

/** Returns a copy of the assistant's message that the job continues, as it was before the job. */
export function continuedMessage({ messages, messageId }: SentMessages): UIMessage | undefined {
  const message = messages[indexOf(messages, messageId)] ?? messages.at(-1);
  return message?.role === 'assistant' ? copy(message) : undefined;
}

export function indexOf(messages: UIMessage[], id: string | undefined): number {
  return messages.findIndex((message) => message.id === id);
}

/** `structuredClone` rejects the proxies in which Vue and Svelte keep messages. */
function copy<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value));
}
