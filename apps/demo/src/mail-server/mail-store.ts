import { randomUUID } from 'node:crypto';
import { link, mkdir, open, readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Logger } from '@nestjs/common';
import { type MailHeader, readMailHeader } from './mail-header.js';
import { isMailFileName, mailFileName } from './message-id.js';

export interface StoredMail extends MailHeader {
  readonly file: string;
  readonly keptAtMs: number;
}

/** Whether this delivery created the file or an earlier one did. The mail is durable in both cases. */
export type DeliveryOutcome = 'stored' | 'duplicate';

/** Limits only the listing. Every mail stays on disk. */
const LISTED_MAX = 100;

/**
 * A mailbox that stores each message once, however often it is delivered.
 *
 * A sender cannot guarantee this by recording what it has sent. If it records first and crashes before sending, the
 * mail is lost. If it sends first and crashes before recording, the mail is sent twice. Delivering and recording must
 * be one atomic step, which only the receiver can provide. Here that step is hard-linking a complete file to a name
 * derived from the Message-ID: the link either creates the name or finds it taken, even if deliveries race or the
 * process is killed.
 */
export class MailStore {
  readonly #directory: string;
  /** Prefixes this run's temporary files, so that cleanup does not remove them. */
  readonly #run = randomUUID();
  readonly #latest: StoredMail[];
  #total: number;
  #duplicates = 0;

  private constructor(directory: string, latest: StoredMail[], total: number) {
    this.#directory = directory;
    this.#latest = latest;
    this.#total = total;
  }

  static async open(directory: string): Promise<MailStore> {
    await mkdir(directory, { recursive: true });
    const files = (await readdir(directory)).filter(isMailFileName);
    return new MailStore(directory, await loadLatest(directory, files), files.length);
  }

  /**
   * Resolves once the message is durable, whether this delivery or an earlier one stored it.
   *
   * @throws on a disk error. The message is then either complete or absent, so delivering it again is safe.
   */
  async save(message: Uint8Array, header: MailHeader): Promise<DeliveryOutcome> {
    const file = mailFileName(header.messageId);
    const unfinished = join(this.#directory, `${this.#run}-${randomUUID()}.part`);
    try {
      await writeDurably(unfinished, message);
      const outcome = await linkOnce(unfinished, join(this.#directory, file));
      // Sync for duplicates too: the first delivery may have crashed between its link and its sync.
      await syncDirectory(this.#directory);
      this.#count(outcome, { ...header, file, keptAtMs: Date.now() });
      return outcome;
    } finally {
      await rm(unfinished, { force: true });
    }
  }

  /** Removes the temporary files of other runs. A delivery that another demo has in progress fails and is retried. */
  async removeTemporaryFiles(): Promise<number> {
    const names = await readdir(this.#directory);
    const leftovers = names.filter((name) => name.endsWith('.part') && !name.startsWith(this.#run));
    for (const name of leftovers) await rm(join(this.#directory, name), { force: true });
    if (leftovers.length > 0)
      new Logger('Mail').log(`Removed temporary files from an earlier run: ${leftovers.length}.`);
    return leftovers.length;
  }

  /** Lists the newest mails first. */
  list(): { readonly total: number; readonly duplicatesDropped: number; readonly mails: readonly StoredMail[] } {
    return { total: this.#total, duplicatesDropped: this.#duplicates, mails: this.#latest };
  }

  /** Returns `undefined` if the mail does not exist or the file name is invalid. */
  async read(file: string): Promise<Buffer | undefined> {
    if (!isMailFileName(file)) return undefined;
    try {
      return await readFile(join(this.#directory, file));
    } catch (error) {
      if (hasCode(error, 'ENOENT')) return undefined;
      throw error;
    }
  }

  #count(outcome: DeliveryOutcome, mail: StoredMail): void {
    if (outcome === 'duplicate') {
      this.#duplicates += 1;
      return;
    }
    this.#total += 1;
    this.#latest.unshift(mail);
    this.#latest.length = Math.min(this.#latest.length, LISTED_MAX);
  }
}

async function writeDurably(path: string, bytes: Uint8Array): Promise<void> {
  const file = await open(path, 'wx');
  try {
    await file.writeFile(bytes);
    await file.sync();
  } finally {
    await file.close();
  }
}

async function linkOnce(from: string, to: string): Promise<DeliveryOutcome> {
  try {
    await link(from, to);
    return 'stored';
  } catch (error) {
    if (hasCode(error, 'EEXIST')) return 'duplicate';
    throw error;
  }
}

/** A new directory entry survives a power failure only after the directory is synced. */
async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}

async function loadLatest(directory: string, files: readonly string[]): Promise<StoredMail[]> {
  const dated = await Promise.all(
    files.map(async (file) => ({ file, keptAtMs: Math.round((await stat(join(directory, file))).mtimeMs) })),
  );
  const latest = dated.sort((a, b) => b.keptAtMs - a.keptAtMs).slice(0, LISTED_MAX);
  const mails = await Promise.all(
    latest.map(async ({ file, keptAtMs }) => {
      const header = readMailHeader(await readFile(join(directory, file)));
      return header === undefined ? [] : [{ ...header, file, keptAtMs }];
    }),
  );
  return mails.flat();
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}
