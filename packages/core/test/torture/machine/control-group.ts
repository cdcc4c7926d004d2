import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CannotRunError } from '../scenario.js';
import { cleanUpLater } from './cleanup.js';
import { retryWhileBusy } from './disk.js';

/** A version 1 cgroup for child processes. It is nested in this process's cgroup, whose limits still apply. */
export class ControlGroup {
  readonly remove: () => void;
  readonly #directory: string;

  /** @throws CannotRunError */
  constructor(controller: 'blkio' | 'memory') {
    if (process.getuid?.() !== 0) throw new CannotRunError('creating a cgroup needs root');
    const own = new RegExp(`^\\d+:${controller}:(.*)$`, 'm').exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
    const parent = join('/sys/fs/cgroup', controller, own ?? '');
    if (own === undefined || !existsSync(parent)) {
      throw new CannotRunError(`there is no ${controller} controller of cgroup version 1; version 2 is not supported`);
    }
    this.#directory = join(parent, `holdfast-torture-${process.pid}`);
    mkdirSync(this.#directory);
    this.remove = cleanUpLater(() => retryWhileBusy(() => rmdirSync(this.#directory)));
  }

  /** A wrapper command that puts a process in the cgroup before it starts. */
  get wrapper(): string[] {
    return ['sh', '-c', 'echo $$ > "$0" && exec "$@"', join(this.#directory, 'cgroup.procs')];
  }

  get(name: string): string {
    return readFileSync(join(this.#directory, name), 'utf8');
  }

  set(name: string, value: string | number): void {
    writeFileSync(join(this.#directory, name), String(value));
  }
}
