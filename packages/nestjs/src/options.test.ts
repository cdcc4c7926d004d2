import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { startAppWith, storeIn } from '../test/start-app.js';
import { temporaryDirectory } from '../test/temporary-directory.js';
import { logStore } from './connection/log-store.js';
import { Process } from './decorators/process.decorator.js';
import { Processor } from './decorators/processor.decorator.js';
import { HoldfastModule } from './holdfast.module.js';

/** Untyped options, as plain JavaScript can pass them. */
type Given = Readonly<Record<string, unknown>>;

/** Starts an application with these options added to a valid configuration. */
function start({ root = {}, log = {}, queue = {}, processor = {} }: Readonly<Record<string, Given>>) {
  const directory = join(temporaryDirectory(), 'queue');
  class Mailer {
    send() {}
  }
  Process('send')(Mailer.prototype, 'send', Object.getOwnPropertyDescriptor(Mailer.prototype, 'send')!);
  const boot = async () => {
    Processor('mail', processor)(Mailer);
    const holdfast = HoldfastModule.forRoot({ store: logStore({ directory, ...log }), ...root });
    const mail = HoldfastModule.registerQueue({ name: 'mail', ...queue });
    return startAppWith(holdfast, { imports: [mail], providers: [Mailer] });
  };
  return { directory, booting: boot() };
}

const NONE_OF_THEM = ['5', Number.NaN, -1, 1.5, Number.POSITIVE_INFINITY, null, true, {}, [], 5n];
const each = (options: readonly string[], values: readonly unknown[]) =>
  options.flatMap((option) => values.map((value) => [option, value] as const));

describe('the boot fails before opening the store, naming the option and its value, for', () => {
  it.each([
    ...each(['graceMs', 'openTimeoutMs', 'lockWaitMs'], NONE_OF_THEM),
    ...each(['workers', 'globalEnhancers', 'tracing', 'around'], ['yes', 1, null, {}, Number.NaN]),
    ...each(['connection'], ['', 1, null, {}]),
    ...each(['gracems', 'queues'], [5]),
  ])('forRoot with %s: %s', async (option, value) => {
    const { booting, directory } = start({ root: { [option]: value } });
    await expect(booting).rejects.toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
    await expect(booting).rejects.toThrow(option);
    expect(existsSync(directory)).toBe(false);
  });

  it.each([
    ...each(['segmentBytes', 'diskReserveBytes', 'openTimeoutMs'], NONE_OF_THEM),
    ...each(['retention'], ['yes', 5, null, []]),
    ...each(['strictTail'], ['yes', 1, null]),
    ...each(['segmentbytes'], [1_000_000]),
  ])('logStore with %s: %s', async (option, value) => {
    const { booting, directory } = start({ log: { [option]: value } });
    await expect(booting).rejects.toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
    await expect(booting).rejects.toThrow(option);
    expect(existsSync(directory)).toBe(false);
  });

  it.each([
    ...each(['queueName'], ['', 5, null, {}, 'x'.repeat(101)]),
    ...each(['connection'], ['', 5, null]),
    ...each(['isGlobal'], ['yes', 1, null]),
    ...each(['defaults'], ['x', 5, null, [], () => 1, { maxattempts: 5 }, { maxAttempts: Number.NaN }]),
    ...each(['codec', 'schemas'], ['json', 5, null, []]),
    ...each(['codec'], [{ encode: () => '' }]),
    ...each(['schemas'], [{ send: { type: 'string' } }]),
    ...each(['default', 'limiter'], [{}]),
  ])('registerQueue with %s: %s', async (option, value) => {
    const { booting, directory } = start({ queue: { [option]: value } });
    await expect(booting).rejects.toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
    await expect(booting).rejects.toThrow(option === 'queueName' ? 'queue name' : option);
    expect(existsSync(directory)).toBe(false);
  });

  it.each([
    ...each(['concurrency', 'leaseMs', 'timeoutMs'], [...NONE_OF_THEM, 0, 1e12]),
    ...each(['backoffs'], ['x', 5, null, [], { slow: 5 }]),
    ...each(['autoStart'], ['no', 0, null]),
    ...each(['names'], ['send', 5, null, [5], ['']]),
    ...each(['connection'], ['', 5, null]),
    ...each(['concurency'], [3]),
  ])('@Processor with %s: %s', async (option, value) => {
    const { booting, directory } = start({ processor: { [option]: value } });
    await expect(booting).rejects.toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
    await expect(booting).rejects.toThrow(option);
    expect(existsSync(directory)).toBe(false);
  });
});

describe('options from a factory are validated too', () => {
  const registered = HoldfastModule.registerQueue({ name: 'mail' });

  it.each([
    ['returns nothing', undefined, /HoldfastModule\.forRoot\(\): store must be .* received undefined/],
    ['misspells', { gracems: 5 }, /forRoot\(\): option gracems is unknown.*graceMs/],
    [
      'returns a connection name, which belongs next to the factory',
      { connection: 'reports' },
      /option connection is unknown/,
    ],
  ])('forRootAsync: the factory %s', async (_, options, message) => {
    const directory = join(temporaryDirectory(), 'queue');
    const useFactory = () =>
      (options === undefined ? options : { store: logStore({ directory }), ...options }) as never;
    const boot = startAppWith(HoldfastModule.forRootAsync({ useFactory }), { imports: [registered] });
    await expect(boot).rejects.toThrow(message);
    expect(existsSync(directory)).toBe(false);
  });

  it.each([
    ['returns nothing', undefined, /Queue "mail": options must be an object.* received undefined/],
    ['returns a string', 'mail', /Queue "mail": options must be .* received 'mail'/],
    ['misspells', { default: {} }, /option default is unknown.*defaults/],
    ['returns a name', { name: 'post' }, /option name is unknown.*queueName/],
  ])('registerQueueAsync: the factory %s, and the store is closed again', async (_, options, message) => {
    const store = await storeIn().open({ timeoutMs: 60_000 });
    const root = HoldfastModule.forRoot({ store: { open: async () => store } });
    const queue = HoldfastModule.registerQueueAsync({ name: 'mail', useFactory: () => options as never });
    await expect(startAppWith(root, { imports: [queue] })).rejects.toThrow(message);
    expect(store.health().status).toBe('closed');
  });

  it('@Processor: the factory misspells an option', async () => {
    @Processor('mail', { useFactory: () => ({ concurency: 3 }) as never })
    class Mailer {
      @Process('send')
      send() {}
    }
    const root = HoldfastModule.forRoot({ store: storeIn() });
    const boot = startAppWith(root, { imports: [registered], providers: [Mailer] });
    await expect(boot).rejects.toThrow(/@Processor\(\) on Mailer: option concurency is unknown.*concurrency/);
  });

  it('the useClass class lacks the factory method', async () => {
    class Nothing {}
    const root = HoldfastModule.forRootAsync({ useClass: Nothing as never });
    await expect(startAppWith(root, { imports: [registered] })).rejects.toThrow(
      /forRootAsync.*createHoldfastOptions must be a method/,
    );
  });
});

describe('an invalid call throws immediately', () => {
  const { forRootAsync, registerQueueAsync, forRoot, registerQueue } = HoldfastModule;
  const useFactory = () => ({}) as never;

  it.each([
    [
      'no options source',
      () => forRootAsync({} as never),
      /forRootAsync\(\) needs exactly one of useFactory.*but received none/,
    ],
    [
      'a class that is undefined because of a circular import',
      () => forRootAsync({ useClass: undefined } as never),
      /circular import/,
    ],
    [
      'two options sources',
      () => forRootAsync({ useFactory, useClass: class {} as never }),
      /but received useFactory and useClass/,
    ],
    [
      'a factory that is not a function',
      () => forRootAsync({ useFactory: 5 } as never),
      /forRootAsync\(\): useFactory must be .* received 5/,
    ],
    [
      'a misspelled option',
      () => forRootAsync({ useFactory, imports: [], injects: [] } as never),
      /option injects is unknown.*inject/,
    ],
    ['nothing', () => forRootAsync(undefined as never), /forRootAsync\(\): options must be .* received undefined/],
    ['nothing', () => forRoot(undefined as never), /forRoot\(\): options must be .* received undefined/],
    ['nothing', () => registerQueue(undefined as never), /registerQueue\(\): options must be .* received undefined/],
    ['a text', () => registerQueue('mail' as never), /registerQueue\(\): options must be an object.* received 'mail'/],
    [
      'a setting next to the factory',
      () => registerQueueAsync({ name: 'mail', useFactory, defaults: {} } as never),
      /option defaults is unknown/,
    ],
    [
      'no settings source',
      () => registerQueueAsync({ name: 'mail' } as never),
      /registerQueueAsync\(\) needs exactly one of/,
    ],
    ['nothing', () => Processor(null as never), /@Processor\(\): options must be .* received null/],
  ])('%s: %s', (_, call: () => unknown, message) => {
    expect(call).toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
    expect(call).toThrow(message);
  });

  it.each([[undefined], [null], [{}]])('rejects a store source that opens %s', async (opened) => {
    const root = HoldfastModule.forRoot({ store: { open: async () => opened as never } });
    await expect(startAppWith(root, {})).rejects.toThrow(/result of store\.open\(\) in HoldfastModule .*open JobStore/);
  });
});
