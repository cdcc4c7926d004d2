import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { type JobStore, StoreOpenError } from '@holdfast/contract';
import { perStore, processEnvironment } from '@holdfast/contract/internal';
import { type LogStoreOptions, openLogStore } from '@holdfast/core';
import { holdsLog, isOnContainerFileSystem } from '@holdfast/core/internal';

export const DEFAULT_DIRECTORY = 'data/queue';

const SET_DIRECTORY =
  'Set the environment variable QUEUE_DIRECTORY to an absolute path that deployments do not replace, such as a folder ' +
  "on a persistent volume. If it is set in a .env file, check that ConfigModule's validate function returns it.";

export interface DirectoryNotice {
  readonly text: string;
  readonly isWarning: boolean;
}

/** Has a notice for the boot line if `logStore` has opened the store in the default directory. */
export const defaultDirectoryOf = perStore((): { notice?: DirectoryNotice } => ({}));

/** @throws StoreOpenError if the process is deployed, and the directory has no log of its own */
export async function openDefaultDirectory(options: Omit<LogStoreOptions, 'directory'>): Promise<JobStore> {
  const { acceptDataLoss = false } = options;
  const directory = resolve(DEFAULT_DIRECTORY);
  const problem = acceptDataLoss ? undefined : problemOf(directory);
  if (problem !== undefined) {
    throw new StoreOpenError(
      directory,
      `${problem} ${SET_DIRECTORY} In development, set NODE_ENV=development. To accept the risk, set acceptDataLoss: true.`,
    );
  }
  const store = await openLogStore({ ...options, directory: DEFAULT_DIRECTORY });
  defaultDirectoryOf(store).notice = noticeOf(acceptDataLoss);
  // Keeps a developer's jobs out of git. The store works without the file, so a full disk must not fail the boot.
  await writeFile(join(directory, '.gitignore'), '*\n', { flag: 'wx' }).catch(() => {});
  return store;
}

function problemOf(directory: string): string | undefined {
  const { kind, fact } = processEnvironment();
  if (kind !== 'deployed') return undefined;
  const facts = `QUEUE_DIRECTORY is not set, and ${fact}.`;
  if (!holdsLog(directory)) return `${facts} A deployment would delete a log in this default directory, with its jobs.`;
  // No release creates a log here in production, so a Dockerfile has copied a developer's log into the image.
  if (process.env.NODE_ENV !== 'production' || !isOnContainerFileSystem(directory)) return undefined;
  return `${facts} The log in this default directory is in the container's own file system, and probably came with its image.`;
}

/** Says that the default directory is in use. It is a warning if the process may be deployed. */
function noticeOf(acceptDataLoss: boolean): DirectoryNotice {
  const text = `QUEUE_DIRECTORY is not set in process.env, so jobs are in the default directory, ${DEFAULT_DIRECTORY}.`;
  const { kind, fact } = processEnvironment();
  // `test` counts as local for the sake of unknown test runners, but teams also deploy environments with it.
  if (acceptDataLoss || (kind !== 'deployed' && process.env.NODE_ENV !== 'test')) return { text, isWarning: false };
  const risk = `${fact}, which suggests a deployment, and the next one may delete that directory with its jobs.`;
  return { text: `${text} ${risk} ${SET_DIRECTORY}`, isWarning: true };
}
