import type { AbstractChat, ChatRequestOptions, ChatTransport, UIMessage, UIMessageChunk } from 'ai';
import { AnswerWriter, answerIdOf } from './answer-writer.js';
import type { AnswerStatus, CreateChatOptions } from './chat-options.js';
import { type ChatRoutes, chatRoutes } from './chat-routes.js';
import { currentTab } from './tab.js';
import { asSent, indexOf, type SentMessages, sentMessages, type Turn, withoutFiles } from './turn.js';

type Chunks = ReadableStream<UIMessageChunk>;

/** Starts, follows and cancels the jobs of one chat, of which at most one runs at a time. */
export class JobTransport implements ChatTransport<UIMessage> {
  chat!: AbstractChat<UIMessage>;
  readonly #options: CreateChatOptions;
  readonly #tab = currentTab();
  readonly #key: string;
  /** They have the headers of the latest call. */
  #routes: ChatRoutes;
  #reader: AbortController | undefined;
  #status = '';

  constructor(options: CreateChatOptions) {
    this.#options = options;
    this.#routes = chatRoutes(this.#tab, options);
    this.#key = `holdfast ${options.api} ${options.id}`;
  }

  isReading(): boolean {
    return this.#reader?.signal.aborted === false;
  }

  async sendMessages(request: Parameters<ChatTransport<UIMessage>['sendMessages']>[0]): Promise<Chunks> {
    const { messages, trigger, messageId, body, headers, abortSignal } = request;
    const { id, prepareBody = (body) => body } = this.#options;
    void this.cancel();
    const sent = sentMessages(messages, messageId);
    this.#routes = chatRoutes(this.#tab, this.#options, headers);
    const started = this.#routes.start(prepareBody({ ...body, id, messages, trigger, messageId }));
    const turn = { sent, started };
    const save = (): void => {
      if (this.#tab.turns.get(this.#key) === turn) this.#tab.save(this.#key, sent, withoutFiles(sent));
    };
    this.#tab.turns.set(this.#key, turn);
    save();
    started.then(
      (jobId) => {
        sent.jobId = jobId;
        save();
      },
      // A reload also fails the request, but without a status, and must not lose the question.
      (error) => error?.status && this.#end(turn),
    );
    return this.#read(turn, abortSignal);
  }

  async reconnectToStream(request: ChatRequestOptions & { abortSignal?: AbortSignal }): Promise<Chunks | null> {
    this.#routes = chatRoutes(this.#tab, this.#options, request.headers);
    this.#routes.cancel();
    const turn = this.#currentTurn();
    return turn ? this.#read(turn, request.abortSignal, this.chat.messages) : null;
  }

  /** Cancels the job as soon as its id is known. */
  async cancel(): Promise<void> {
    const turn = this.#currentTurn();
    if (!turn) return;
    this.#end(turn);
    turn.reader?.abort();
    const jobId = turn.sent.jobId ?? (await turn.started?.catch(() => {}));
    if (!jobId) return;
    this.#routes.cancel(jobId);
    if (!this.isReading()) this.#report(jobId, { status: 'cancelled', connected: true });
  }

  #currentTurn(): Turn | undefined {
    const { turns, load } = this.#tab;
    const sent = !turns.has(this.#key) && load<SentMessages>(this.#key);
    if (sent) turns.set(this.#key, { sent });
    return turns.get(this.#key);
  }

  #end(turn: Turn): void {
    if (this.#tab.turns.get(this.#key) !== turn) return;
    this.#tab.turns.delete(this.#key);
    this.#tab.save(this.#key);
  }

  #report(jobId: string, { status, retryAtMs, progress, connected }: Omit<AnswerStatus, 'jobId'>): void {
    const previous = this.#status;
    this.#status = JSON.stringify({ jobId, status, retryAtMs, progress, connected });
    if (this.#status !== previous) this.#options.onStatus?.(JSON.parse(this.#status));
  }

  /**
   * `loaded` has the chat's messages before it resumed the turn. Aborting the reader ends the response as `stop` does,
   * without an error or an automatic request.
   */
  #read(turn: Turn, abortSignal: AbortSignal | undefined, loaded?: UIMessage[]): Chunks {
    const reader = new AbortController();
    const abort = (): void => reader.abort();
    turn.reader?.abort();
    turn.reader = reader;
    this.#reader = reader;
    abortSignal?.addEventListener('abort', abort);
    return new ReadableStream({
      start: async (stream) => {
        reader.signal.addEventListener('abort', () => stream.error(reader.signal.reason));
        try {
          await this.#follow(turn, new AnswerWriter(this.chat, turn.sent, stream), reader.signal, loaded);
          stream.close();
        } catch (error) {
          stream.error(error);
        }
        abort();
      },
      cancel: abort,
    });
  }

  async #follow(turn: Turn, writer: AnswerWriter, signal: AbortSignal, loaded?: UIMessage[]): Promise<void> {
    const { chat } = this;
    const { sent } = turn;
    /** Ends a turn that is over, without an error if the chat can go back to the application's own messages. */
    const leave = (error?: unknown): unknown => {
      this.#end(turn);
      if (!loaded) return error;
      chat.messages = loaded;
      return stopped();
    };
    const jobId = (await turn.started) ?? sent.jobId;
    signal.throwIfAborted();
    // An answer that the application has loaded stays until it is known that the job still exists.
    if (loaded && indexOf(loaded, sent.messages[0]?.id) < 0) chat.messages = asSent(loaded, sent);
    if (!jobId) {
      // The POST has arrived if the application has an answer to its new question.
      if (!sent.messageId && chat.lastMessage?.id !== sent.messages.at(-1)?.id) throw leave();
      this.#end(turn);
      chat.messages = asSent(chat.messages, sent);
      throw new Error('The message may not have been sent.');
    }
    try {
      for await (const update of this.#routes.follow(jobId, signal)) {
        const { all, end } = update;
        this.#report(jobId, update);
        if (!update.connected) continue;
        if (end) this.#end(turn);
        if (end === 'missing') throw leave(new Error('The answer is missing.'));
        if (update.incomplete || update.omitted) throw new Error('The answer is incomplete.');
        if (loaded) {
          // The conversation may have continued elsewhere since this answer.
          if (indexOf(loaded.slice(0, -1), answerIdOf(all)) >= 0) throw leave();
          chat.messages = asSent(chat.messages, sent);
          loaded = undefined;
        }
        signal.throwIfAborted();
        await writer.write(update);
        if (end === 'dead') throw new Error('The answer failed.');
        if (end === 'cancelled') throw stopped();
        // Tools run only now, because a replay would repeat a call, and a retry would take it back.
        for (const toolCall of end ? all : []) {
          signal.throwIfAborted();
          if (toolCall.type === 'tool-input-available' && !toolCall.providerExecuted) {
            await this.#options.onToolCall?.({ toolCall } as never);
          }
        }
      }
    } catch (error) {
      throw Object(error).status === 404 ? leave(error) : error;
    }
  }
}

function stopped(): unknown {
  return AbortSignal.abort().reason;
}
