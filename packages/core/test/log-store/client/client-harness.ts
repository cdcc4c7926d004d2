import { VirtualClock } from '@holdfast/testing';
import type { LogStore } from '../../../src/log-store/client/log-store.js';
import { LogStoreClient } from '../../../src/log-store/client/log-store-client.js';
import type { EngineProcess } from '../../../src/log-store/client/supervisor/engine-process.js';
import type { EngineHooks } from '../../../src/log-store/host/engine-host.js';
import type { WritableEngine } from '../../../src/log-store/host/store-call-handlers.js';
import { startEngineInThread } from '../../../src/log-store/open-in-thread-store.js';
import { openPortPair } from '../../../src/log-store/protocol/port-pair.js';
import { FakeEngine } from './fake-engine.js';

/** A client with fake engines behind an in-process port, on virtual time. */
export class ClientHarness {
  readonly clock = new LeapingClock();
  /** One per start. The last one is running. */
  readonly engines: FakeEngine[] = [];
  /** Errors for the next starts to throw, one each. */
  readonly openErrors: unknown[] = [];
  /** Callbacks that the client passed to `afterOverdueWork`. The test runs them. */
  readonly whenCaughtUp: (() => void)[] = [];
  /** The `previousStoreTag` of each start. */
  readonly previousStoreTags: (string | undefined)[] = [];
  /** If set, newly started engines never send a message. */
  mute = false;
  /** If set, newly started engines do not exit before this resolves, even when killed. */
  lingerUntil: Promise<void> | undefined;
  /** The `full` value of newly started engines. */
  fullWhenOpened: string | undefined;
  #hooks: EngineHooks | undefined;
  #kill: (() => void) | undefined;

  open(): Promise<LogStore> {
    return LogStoreClient.open({
      clock: this.clock,
      location: '/data/queue',
      openTimeoutMs: 60_000,
      afterOverdueWork: (call) => this.whenCaughtUp.push(call),
      startEngine: (previousStoreTag) => {
        this.previousStoreTags.push(previousStoreTag);
        const engineProcess = this.mute
          ? muteEngine()
          : startEngineInThread(this.clock, (hooks) => this.#openEngine(hooks));
        this.#kill = () => engineProcess.kill();
        const { lingerUntil } = this;
        if (lingerUntil === undefined) return engineProcess;
        return { ...engineProcess, gone: lingerUntil.then(() => engineProcess.gone) };
      },
    });
  }

  get engine(): FakeEngine {
    const engine = this.engines.at(-1);
    if (engine === undefined) throw new Error('No engine was started.');
    return engine;
  }

  get hooks(): EngineHooks {
    if (this.#hooks === undefined) throw new Error('No engine was started.');
    return this.#hooks;
  }

  /** Simulates terminating the engine thread. */
  killEngine(): void {
    this.#kill?.();
  }

  #openEngine(hooks: EngineHooks): WritableEngine {
    if (this.openErrors.length > 0) throw this.openErrors.shift();
    this.#hooks = hooks;
    const engine = new FakeEngine();
    engine.full = this.fullWhenOpened;
    this.engines.push(engine);
    return engine as Partial<WritableEngine> as WritableEngine;
  }
}

/** A virtual clock that can also jump ahead without running timers. */
class LeapingClock extends VirtualClock {
  #leaptMs = 0;

  leap(ms: number): void {
    this.#leaptMs += ms;
  }

  override monotonicMs(): number {
    return super.monotonicMs() + this.#leaptMs;
  }
}

function muteEngine(): EngineProcess {
  const [port] = openPortPair();
  let end: (how: string) => void = () => {};
  const gone = new Promise<string>((resolve) => {
    end = resolve;
  });
  return { port, gone, kill: () => end('The engine was killed.'), hold: () => {} };
}
