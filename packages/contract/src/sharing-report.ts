/** The processes that share a log directory. */
export interface SharingReport {
  /** The owner first, then the others in the order in which they opened the store. */
  readonly processes: readonly SharingProcess[];
  /** The last 20 changes of owner, newest first. They are kept in memory, for as long as any process is running. */
  readonly takeovers: readonly Takeover[];
}

/** Identifies a process. Processes in different containers can have the same `pid`. */
export interface ProcessIdentity {
  readonly pid: number;
  readonly host: string;
}

export interface SharingProcess extends ProcessIdentity {
  /** Unique to one open store. A process that opens the directory twice is listed twice. */
  readonly id: string;
  /** The `owner` runs the engine. A `connected` process can take over from it, and a `tool` cannot. */
  readonly role: 'owner' | 'connected' | 'tool';
  /** When the process opened the store. */
  readonly sinceMs: number;
  /** The number of jobs that are leased to the process. */
  readonly leases: number;
  /** Set if the process has not responded for a second or more, because it is stopped or its event loop is blocked. */
  readonly unresponsiveMs?: number;
}

export interface Takeover {
  /** When the new owner began to serve calls. */
  readonly atMs: number;
  readonly from: ProcessIdentity;
  readonly to: ProcessIdentity;
  /** `closed` if the previous owner closed the store; `crashed` if it was killed, failed or exited without closing. */
  readonly cause: 'closed' | 'crashed';
  /** How long the log had no owner. */
  readonly tookMs: number;
}
