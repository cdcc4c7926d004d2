import { describedValue, mustBe, oneOf, STORE_LIMITS } from '@holdfast/contract/internal';
import { BOUNDS, type Input, objectOf, parseObject } from '../input.js';
import { SqsError } from '../sqs-error.js';

export type QueueAttributes = Readonly<Record<string, string>>;

interface Rule {
  /** The default. An empty value means that the attribute is not set. */
  readonly initial: string;
  readonly expected: string;
  isValid(value: string): boolean;
}

const TEXT_LENGTH_MAX = 8192;
const TEXT: Rule = { initial: '', expected: `a string of at most ${TEXT_LENGTH_MAX} characters`, isValid: () => true };

const STANDARD_RULES: Readonly<Record<string, Rule>> = {
  DelaySeconds: integer('0', BOUNDS.DelaySeconds),
  MaximumMessageSize: integer(String(STORE_LIMITS.payloadBytesMax), [1024, STORE_LIMITS.payloadBytesMax]),
  ReceiveMessageWaitTimeSeconds: integer('0', BOUNDS.WaitTimeSeconds),
  VisibilityTimeout: integer('30', BOUNDS.VisibilityTimeout),
  RedrivePolicy: {
    initial: '',
    expected: 'JSON with a maxReceiveCount from 1 to 1000',
    isValid: (value) => maxReceiveCountOf(value) !== undefined,
  },
  // The rest have no effect. They are stored so that existing setup scripts work.
  MessageRetentionPeriod: integer('345600', [60, 1_209_600]),
  KmsDataKeyReusePeriodSeconds: integer('', [60, 86_400]),
  KmsMasterKeyId: TEXT,
  Policy: TEXT,
  RedriveAllowPolicy: TEXT,
  SqsManagedSseEnabled: choice('false', 'true'),
};

const FIFO_RULES: Readonly<Record<string, Rule>> = {
  ...STANDARD_RULES,
  FifoQueue: choice('true'),
  ContentBasedDeduplication: choice('false', 'true'),
  DeduplicationScope: choice('queue', 'messageGroup'),
  FifoThroughputLimit: choice('perQueue', 'perMessageGroupId'),
};

export function isFifoName(queue: string): boolean {
  return queue.endsWith('.fifo');
}

export function isSettable(attribute: string): boolean {
  return Object.hasOwn(FIFO_RULES, attribute);
}

export function withDefaults(queue: string, attributes: QueueAttributes = {}): QueueAttributes {
  return Object.fromEntries(
    Object.entries(rulesOf(queue)).map(([name, rule]) => [name, attributes[name] ?? rule.initial]),
  );
}

export function readQueueAttributes(queue: string, input: Input): QueueAttributes {
  const attributes: Record<string, string> = {};
  for (const [name, given] of Object.entries(objectOf(input, 'Attributes'))) {
    if (!isSettable(name)) throw unknownAttribute(name);
    // Python and .NET capitalize booleans.
    const value = given === 'True' || given === 'False' ? given.toLowerCase() : given;
    const rule = rulesOf(queue)[name];
    if (rule === undefined && value === 'false') continue;
    if (rule === undefined)
      throw new SqsError('InvalidAttributeName', `${name} needs a queue name that ends in .fifo.`);
    if (!follows(rule, value)) throw new SqsError('InvalidAttributeValue', `${name} ${mustBe(rule.expected, value)}.`);
    attributes[name] = value;
  }
  return attributes;
}

export function unknownAttribute(name: string): SqsError {
  return new SqsError('InvalidAttributeName', `Unknown queue attribute ${describedValue(name)}.`);
}

export function maxReceiveCountOf(redrivePolicy: string | undefined): number | undefined {
  const given = redrivePolicy && parseObject(redrivePolicy)?.maxReceiveCount;
  const count = typeof given === 'string' || typeof given === 'number' ? Number(given) : 0;
  return Number.isInteger(count) && count >= 1 && count <= 1000 ? count : undefined;
}

function rulesOf(queue: string): Readonly<Record<string, Rule>> {
  return isFifoName(queue) ? FIFO_RULES : STANDARD_RULES;
}

function follows(rule: Rule, value: unknown): value is string {
  return (
    typeof value === 'string' && value.length <= TEXT_LENGTH_MAX && (value === rule.initial || rule.isValid(value))
  );
}

function integer(initial: string, [min, max]: readonly [number, number]): Rule {
  const isValid = (value: string): boolean => /^\d+$/.test(value) && Number(value) >= min && Number(value) <= max;
  return { initial, expected: `a string with an integer from ${min} to ${max}`, isValid };
}

function choice(...values: [initial: string, ...others: string[]]): Rule {
  return { initial: values[0], expected: oneOf(values), isValid: (value) => values.includes(value) };
}
