import { type Clock, type JobStore, StoreFullError } from '@holdfast/contract';
import { HEARTBEATS } from '@holdfast/contract/internal';
import { endsWithin } from '../../runtime/delays.js';
import { PassLoop, periodicPass } from '../../runtime/pass-loop.js';
import { AnnouncementTable } from './announcement-table.js';
import { type Announcement, type Announcements, settledValue, valueBeforeStartup, winnerOf } from './announcements.js';
import { defaultsClaims, publishRegistrations, type QueueRegistration } from './registered-queues.js';
import { describeSetting, isRetention, SettingTable, type SettingValue, type SettingValues } from './setting-table.js';
import { declaredValues, type SettingsDeclaration } from './settings-declaration.js';

/** How long `close` waits for the store. After that, the announcement is left to expire. */
const CLOSE_MS = 2000;
const { renewalMs } = HEARTBEATS.process;

/** The key of a method that is not part of the public API. */
export const REGISTER = Symbol('register');

export interface DeclaredSettingsOptions extends Pick<Announcement, 'id' | 'process'> {
  readonly store: JobStore;
  readonly clock: Clock;
  /** Receives every change that this process makes to a stored setting, and every disagreement with one. */
  readonly logger: { warn(message: string): void };
}

/**
 * Keeps the stored limits and retention in line with the processes that are running. Of those that declare a setting,
 * the one that started last wins. When it ends, the next one's value returns; when the last one ends, its value stays.
 */
export class DeclaredSettings {
  readonly #options: DeclaredSettingsOptions;
  readonly #announcements: AnnouncementTable;
  readonly #table: SettingTable;
  readonly #loop: PassLoop;
  #own: Announcement;
  /** The settings that this process has yet to store for the first time. */
  readonly #unwritten = new Set<string>();
  /** The last warning about each setting that differs from this process's declaration. */
  readonly #disagreements = new Map<string, string>();
  readonly #registrations = new Map<string, QueueRegistration>();
  #isStarted = false;
  #closed: Promise<void> | undefined;

  constructor(options: DeclaredSettingsOptions) {
    const { store, clock, id, process } = options;
    this.#options = options;
    this.#announcements = new AnnouncementTable(store, id);
    this.#table = new SettingTable(store);
    const pass = periodicPass('declared settings', renewalMs, () => this.#renew());
    this.#loop = new PassLoop(pass, { store, clock, onStoreClosed: () => this.#loop.stop() });
    this.#own = { id, process, rank: 0, declared: {}, replaced: {} };
  }

  /**
   * Adds to the declaration. Until `start`, it changes no value that another process uses, and what it does store is
   * undone if this process ends.
   * @throws InvalidArgumentError naming the field, before anything is written
   */
  async declare(declaration: SettingsDeclaration): Promise<void> {
    const added = declaredValues(declaration);
    if (Object.keys(added).length === 0) return;
    await this.#loop.betweenPasses(() => {
      this.#own = { ...this.#own, declared: { ...this.#own.declared, ...added } };
      for (const setting of Object.keys(added)) this.#unwritten.add(setting);
      return this.#renew();
    });
  }

  /** Adds to the registrations of queues, whose codecs and defaults are published from `start` on. Never rejects. */
  async [REGISTER](queues: readonly (readonly [string, QueueRegistration])[]): Promise<void> {
    for (const [queue, added] of queues)
      this.#registrations.set(queue, { ...this.#registrations.get(queue), ...added });
    // The next pass tries again, and reports a failure.
    if (this.#isStarted && queues.length > 0) await this.#loop.betweenPasses(() => this.#renew()).catch(() => {});
  }

  /** Puts the declaration in force. Call it once the startup has succeeded, before starting workers. Idempotent. */
  async start(): Promise<void> {
    const wasStarted = this.#isStarted;
    this.#isStarted = true;
    void this.#loop.start(renewalMs);
    if (this.#unwritten.size > 0) await this.#loop.betweenPasses(() => this.#renew());
    else if (!wasStarted) await this[REGISTER]([...this.#registrations]);
  }

  /** Hands each setting over to the processes that remain. Never rejects. */
  close(): Promise<void> {
    const withdraw = () => this.#loop.close(() => this.#withdraw());
    this.#closed ??= endsWithin(this.#options.clock, CLOSE_MS, withdraw()).then(() => undefined);
    return this.#closed;
  }

  get #declaresAny(): boolean {
    return Object.keys(this.#own.declared).length > 0 || Boolean(this.#own.defaults?.length);
  }

  /** Announces before it writes, so that the others can undo the write if this process ends in between. */
  async #renew(): Promise<void> {
    if (this.#closed !== undefined) return;
    void this.#loop.start(renewalMs);
    const others = await this.#announcements.readOthers();
    const stored = await this.#table.read(settingsOf([this.#own, ...others.ended]));
    const isStarted = this.#isStarted;
    const firstWrites = isStarted ? this.#takeOver(others) : await this.#reserve(others, stored);
    if (this.#declaresAny) await this.#announcements.renew(this.#own, others.nowMs);
    const all = { running: [this.#own, ...others.running], ended: others.ended };
    const values = { ...(isStarted && settledValues([this.#own, ...others.ended], stored, all)), ...firstWrites };
    await this.#write(values, stored, all);
    if (!isStarted) return;
    this.#unwritten.clear();
    this.#reportDisagreements(values, others.running);
    await publishRegistrations(this.#options.store, this.#registrations, this.#own, others.running).catch((error) => {
      // A full disk must not prevent the boot.
      if (!(error instanceof StoreFullError)) throw error;
    });
    await this.#announcements.deleteEnded(others);
  }

  /** Returns the first writes of a process that has started. */
  #takeOver({ running }: Announcements): SettingValues {
    const rank = this.#own.rank || 1 + Math.max(0, ...running.map((other) => other.rank));
    this.#own = { ...this.#own, rank, replaced: {}, defaults: defaultsClaims(this.#registrations) };
    return this.#winningValues([...this.#unwritten], running);
  }

  /**
   * Returns the writes of a process that is starting, whose hooks may need its settings. Beside other processes it only
   * adds limits, because what a retention deletes cannot be restored.
   */
  async #reserve({ running, ended }: Announcements, stored: SettingValues): Promise<SettingValues> {
    const { declared, replaced } = this.#own;
    const changed = [...this.#unwritten].filter((one) => !(one in replaced) && declared[one] !== (stored[one] ?? null));
    if (changed.length === 0) return {};
    const workers = await this.#options.store.workers();
    const isAlone = running.length === 0 && !workers.some(({ waiting, busy }) => waiting || busy > 0);
    const harmless = changed.filter((setting) => isAlone || !(setting in stored || isRetention(setting)));
    const values = this.#winningValues(harmless, running);
    const before = valuesOf(Object.keys(values), (setting) =>
      valueBeforeStartup(setting, stored[setting] ?? null, ended),
    );
    this.#own = { ...this.#own, replaced: { ...replaced, ...before } };
    return values;
  }

  #winningValues(settings: readonly string[], others: readonly Announcement[]): SettingValues {
    const won = settings.filter((setting) => winnerOf(setting, [this.#own, ...others]) === this.#own);
    return valuesOf(won, (setting) => this.#own.declared[setting] ?? null);
  }

  async #withdraw(): Promise<void> {
    if (!this.#declaresAny) return;
    const all = { running: (await this.#announcements.readOthers()).running, ended: [this.#own] };
    const stored = await this.#table.read(settingsOf(all.ended));
    await this.#write(settledValues(all.ended, stored, all), stored, all);
    await this.#announcements.withdraw();
  }

  async #write(values: SettingValues, stored: SettingValues, { running }: Announcements): Promise<void> {
    const changes = Object.entries(values).filter(([setting, value]) => value !== (stored[setting] ?? null));
    await this.#table.write(Object.fromEntries(changes));
    for (const [setting, value] of changes) {
      const before = stored[setting];
      if (before === undefined) continue;
      const what = describeSetting(setting);
      const change = value === null ? `Removed ${what} (${before})` : `Changed ${what} from ${before} to ${value}`;
      const declarer = running.find(({ declared }) => declared[setting] === value);
      const who = declarer === this.#own ? 'this process' : declarer?.process;
      this.#options.logger.warn(`${change}, ${who ? `as ${who} declares` : 'to undo a startup that failed'}.`);
    }
  }

  #reportDisagreements(inForce: SettingValues, others: readonly Announcement[]): void {
    for (const [setting, own] of Object.entries(this.#own.declared)) {
      const value = inForce[setting] ?? null;
      if (value === own) {
        this.#disagreements.delete(setting);
        continue;
      }
      const writer = others.find(({ declared }) => declared[setting] === value)?.process ?? 'another process';
      const message =
        `This process declares ${own ?? '{}'} for ${describeSetting(setting)}, but ${value ?? '{}'} from ${writer} ` +
        'applies. Declare the same value in every process.';
      if (this.#disagreements.get(setting) !== message) this.#options.logger.warn(message);
      this.#disagreements.set(setting, message);
    }
  }
}

function settingsOf(announcements: readonly Announcement[]): string[] {
  return [...new Set(announcements.flatMap(({ declared }) => Object.keys(declared)))];
}

function settledValues(of: readonly Announcement[], stored: SettingValues, all: Announcements): SettingValues {
  return valuesOf(settingsOf(of), (setting) => settledValue(setting, stored[setting] ?? null, all));
}

function valuesOf(settings: readonly string[], valueFor: (setting: string) => SettingValue): SettingValues {
  return Object.fromEntries(settings.map((setting) => [setting, valueFor(setting)]));
}
