import type { Queries } from '../statements.js';

const SILENCE_MS_MIN = 3000;
const SILENCE_MS_MAX = 30_000;

/** Long enough to tolerate a briefly busy process, and short enough to replace a lost leader within 30 seconds. */
export function sessionTimeoutMs(callTimeoutMs: number): number {
  return Math.min(SILENCE_MS_MAX, Math.max(SILENCE_MS_MIN, callTimeoutMs));
}

/** Opens the session connection of a process. Each dialect implements it. */
export interface SessionLink {
  /** After this long without traffic both sides close the connection, and the server releases its locks. */
  readonly silenceMs: number;
  /** @throws the driver's error, leaving no connection open */
  connect(processId: number, listener: SessionListener): Promise<SessionConnection>;
}

export interface SessionListener {
  /** Called at least once when the connection is lost. */
  readonly lost: (error?: unknown) => void;
  /** Called with each broadcast message. */
  readonly heard: (message: string) => void;
}

/** Holds the lock of the process for as long as it is open. A registered process whose lock is free has crashed. */
export interface SessionConnection {
  /** The number of crashed processes found on connecting. */
  readonly lostProcesses: number;
  /** For queries that must not wait for a pool connection. */
  readonly queries: Queries;
  /** Tries to take the leader lock, which is held until the connection ends. */
  leads(): Promise<boolean>;
  /** Rejects if the connection is dead. */
  ping(): Promise<unknown>;
  /** Broadcasts to all processes, including this one. Absent if the database has no notifications. */
  readonly tell?: (message: string) => Promise<unknown>;
  /** Unregisters the process on a clean shutdown. */
  leave(): Promise<unknown>;
  end(): void;
}
