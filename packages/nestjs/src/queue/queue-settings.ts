import { InvalidDefaultsError } from '@holdfast/contract';
import {
  checkObject,
  checkOptions,
  invalidArgument,
  type OptionRule,
  optionOf,
  optionsOf,
} from '@holdfast/contract/internal';
import { type JobDefaults } from '@holdfast/core';
import { checkQueue } from '@holdfast/core/internal';
import { ASYNC_OPTION_RULES } from '../async-options.js';
import {
  type NamedQueue,
  type QueueSettings,
  type RegisterQueueAsyncOptions,
  type RegisterQueueOptions,
} from '../holdfast-options.js';
import { CHECKED_ELSEWHERE, FLAG, queueOptions, ROOT_OPTIONS, TEXT } from '../option-rules.js';
import { checkStoredSettings } from './connection-settings.js';

const NAMED: Record<keyof NamedQueue, OptionRule> = { name: CHECKED_ELSEWHERE, connection: TEXT, isGlobal: FLAG };

/** `checkQueue` and `checkStoredSettings` validate the values. */
const SETTINGS: Record<keyof QueueSettings, OptionRule> = {
  queueName: CHECKED_ELSEWHERE,
  defaults: CHECKED_ELSEWHERE,
  codec: CHECKED_ELSEWHERE,
  schemas: CHECKED_ELSEWHERE,
  limits: CHECKED_ELSEWHERE,
  groups: CHECKED_ELSEWHERE,
  retention: CHECKED_ELSEWHERE,
};

/** @throws InvalidArgumentError */
export function checkRegistered(options: RegisterQueueOptions): void {
  checkOptions(optionsOf('registerQueue', 'registerQueue'), options, { ...NAMED, ...SETTINGS });
}

/** @throws InvalidArgumentError, also if queue settings are passed next to the factory instead of returned by it */
export function checkRegisteredAsync(options: RegisterQueueAsyncOptions): void {
  checkOptions(optionsOf('registerQueueAsync', 'registerQueueAsync'), options, { ...NAMED, ...ASYNC_OPTION_RULES });
}

/** Validates queue settings, whether static or from a factory. @throws InvalidArgumentError, InvalidDefaultsError */
export function checkSettings(name: string, settings: QueueSettings): void {
  checkOptions(queueOptions(name, `the settings of the queue "${name}"`), settings, SETTINGS);
  const { queueName = name, ...rest } = settings;
  checkQueue(queueName, rest);
  checkStoredSettings(name, settings);
}

/** Validates the `defaults` of `forRoot` like those of a queue. @throws InvalidArgumentError */
export function checkRootDefaults(defaults: JobDefaults = {}): void {
  checkObject(optionOf(ROOT_OPTIONS, 'defaults'), defaults);
  try {
    checkQueue('any', { defaults });
  } catch (error) {
    if (!(error instanceof InvalidDefaultsError)) throw error;
    throw invalidArgument(optionOf(ROOT_OPTIONS, `defaults.${error.field}`), error.problem);
  }
}
