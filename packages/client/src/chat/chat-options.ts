import type { ChatInit, UIMessage } from 'ai';
import type { FollowUpdate } from '../follow.js';
import type { FollowOptions } from '../stream-route.js';

/**
 * The state of the job that writes an answer.
 * @interface
 */
export type AnswerStatus = Pick<FollowUpdate, 'status' | 'retryAtMs' | 'progress' | 'connected'> & {
  /** The id that the POST has returned. */
  readonly jobId: string;
};

/** The options of `createChat`. All others are those of the SDK's `Chat`. */
export interface CreateChatOptions<Message extends UIMessage = UIMessage>
  extends Omit<ChatInit<Message>, 'transport'>,
    Pick<FollowOptions, 'headers' | 'credentials'> {
  /** Identifies the conversation. It must be the same after a reload. */
  readonly id: string;
  /** The URL of the routes. `POST api` returns `{ id }`, `GET api/ID/stream` follows and `DELETE api/ID` cancels. */
  readonly api: string;
  /**
   * Changes the body of the POST, for example to send only the last message. The body also has the fields of the
   * option `body` of `sendMessage`.
   */
  readonly prepareBody?: (body: {
    id: string;
    messages: Message[];
    trigger: 'submit-message' | 'regenerate-message';
    messageId: string | undefined;
  }) => object;
  /** Called when the job's status, its progress or the connection changes. Use it to show that a retry is due. */
  readonly onStatus?: (status: AnswerStatus) => void;
  /** Called once for each tool call, when the job has completed. The calls of a failed attempt are never reported. */
  readonly onToolCall?: NonNullable<ChatInit<Message>['onToolCall']>;
}
