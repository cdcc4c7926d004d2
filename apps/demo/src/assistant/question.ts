import { z } from 'zod';

export const ANSWERS = { queue: 'answers', job: 'answer' } as const;

const TEXT_CHARACTERS_MAX = 2_000;
/** Older messages are left out, so that a long chat still fits in a payload. */
const MESSAGES_KEPT = 20;

/** Accepts only what the page sends. A system message would instruct the model, and a file's URL would be fetched. */
const message = z.object(
  {
    id: z.string('must be a string').max(100, 'must have at most 100 characters'),
    role: z.enum(['user', 'assistant'], 'must be "user" or "assistant"'),
    parts: z
      .array(
        z.discriminatedUnion(
          'type',
          [
            z.object({ type: z.literal('step-start') }),
            z.object({
              type: z.literal('text'),
              text: z
                .string('must be a string')
                .max(TEXT_CHARACTERS_MAX, `must have at most ${TEXT_CHARACTERS_MAX} characters`),
            }),
          ],
          'must be "text" or "step-start"',
        ),
        'must be an array',
      )
      .max(2, 'must contain at most 2 parts'),
  },
  'must be an object with id, role and parts',
);

/** The body of `POST /answers`. */
export const questionForm = z.object(
  {
    messages: z
      .array(message, 'must be an array')
      .refine((messages) => messages.at(-1)?.role === 'user', 'must end with a message from the user')
      .transform((messages) => messages.slice(-MESSAGES_KEPT)),
    failure: z.enum(['never', 'once', 'always'], 'must be "never", "once" or "always"').default('never'),
  },
  'must be a JSON object with messages, sent as Content-Type: application/json',
);

export type QuestionForm = z.infer<typeof questionForm>;

export interface Question extends QuestionForm {
  readonly userId: string;
}

export type AnswerJobs = { [ANSWERS.job]: Question };
