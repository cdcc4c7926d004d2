import { expectTypeOf, it } from 'vitest';
import type * as Api from '../src/index.js';
import * as Testing from '../src/testing/index.js';

type Jobs = { send: { to: string } };

it('names the arguments and results of a queue', () => {
  type Mail = Api.Queue<Jobs>;
  type By = Partial<Api.ActionOrigin>;
  expectTypeOf<Parameters<Mail['enqueue']>[2]>().toEqualTypeOf<(Api.JobOptions & Api.EnqueueOptions) | undefined>();
  expectTypeOf<Parameters<Mail['enqueueMany']>[0]>().toEqualTypeOf<readonly Api.JobToEnqueue<Jobs>[]>();
  expectTypeOf<Parameters<Mail['waitFor']>[1]>().toEqualTypeOf<Api.WaitOptions | undefined>();
  expectTypeOf<Parameters<Mail['send']>[0]>().toEqualTypeOf<Api.Recipient>();
  expectTypeOf<Parameters<Mail['send']>[3]>().toEqualTypeOf<Api.SendOptions | undefined>();
  expectTypeOf<Parameters<Mail['pause']>[0]>().toEqualTypeOf<(By & Api.PauseOptions) | undefined>();
  expectTypeOf<Mail['pause']>().returns.resolves.toEqualTypeOf<Api.QueuePause>();
  expectTypeOf<Parameters<Mail['redrive']>[1]>().toEqualTypeOf<(By & Api.RedriveOptions) | undefined>();
  expectTypeOf<Mail['redrive']>().returns.resolves.toEqualTypeOf<Api.RedriveOutcome>();
  expectTypeOf<Mail['erase']>().returns.resolves.toEqualTypeOf<Api.EraseOutcome>();
  expectTypeOf<Mail['cancel']>().returns.resolves.toEqualTypeOf<Api.ActionOutcome>();
  expectTypeOf<Api.Flows['ofJob']>().returns.resolves.toEqualTypeOf<Api.JobFlow | undefined>();
});

it('names the nested options of a job, and the arguments of steps', () => {
  type Options = Required<Api.JobOptions>;
  expectTypeOf<Options['backoff']>().toEqualTypeOf<Api.BackoffOptions>();
  expectTypeOf<Options['dedupe']>().toEqualTypeOf<Api.Dedupe>();
  expectTypeOf<Options['headers']>().toEqualTypeOf<Api.JobHeaders>();
  expectTypeOf<Api.Step['receive']>().toExtend<(name: string, options: Api.ReceiveOptions) => unknown>();
  expectTypeOf<Api.PlainDraft[]>().toExtend<Parameters<Api.Step['spawn']>[1]>();
});

it('names the options of the module, the log store and the outbox', () => {
  type Options<Of> = { [Name in keyof Of]-?: NonNullable<Of[Name]> };
  expectTypeOf<typeof Api.logStore>().toExtend<(options: Api.LogStoreOptions) => Api.StoreSource>();
  expectTypeOf<Options<Api.LogStoreOptions>['backup']>().toEqualTypeOf<Api.BackupOptions>();
  expectTypeOf<Options<Api.QueueSettings>['retention']>().toEqualTypeOf<Api.QueueRetentionOptions>();
  expectTypeOf<Options<Api.AlertOptions>['thresholds']>().toEqualTypeOf<Api.AlertThresholds>();
  expectTypeOf<Options<Api.ProcessorOptions>['backoffs'][string]>().toEqualTypeOf<Api.BackoffFunction>();
  expectTypeOf<Api.AdminUser['role']>().toEqualTypeOf<Api.AdminRole>();
  expectTypeOf<Parameters<typeof Api.pgOutbox>[1]>().toEqualTypeOf<Api.TableOutboxOptions>();
  expectTypeOf<Parameters<typeof Api.startOutboxRelay>[0]>().toEqualTypeOf<Api.StartOutboxRelayOptions>();
  expectTypeOf<typeof Api.eraseDeletedData>().returns.resolves.toEqualTypeOf<Api.ErasureResult>();
});

it('names the arguments and the result of the functions that call a handler directly', () => {
  expectTypeOf<Parameters<typeof Testing.createJob>[3]>().toEqualTypeOf<Testing.TestJobFields | undefined>();
  expectTypeOf<Parameters<typeof Testing.createJobContext>[0]>().toEqualTypeOf<Testing.TestContextFields | undefined>();
  expectTypeOf(Testing.createJobContext()).toEqualTypeOf<Testing.TestJobContext>();
});
