import { isIP } from 'node:net';
import { Redis, type RedisOptions } from 'ioredis';
import { CommandError } from '../command-error.js';
import { UsageError } from '../commands/values.js';
import { EXIT } from '../exit-code.js';

export type RedisCommand = [name: string, ...words: (string | number)[]];

/** A user with only `+@read` may not run the commands that the client sends by default. A lost connection is final. */
const OPTIONS = {
  protocol: 2,
  enableReadyCheck: false,
  disableClientInfo: true,
  lazyConnect: true,
  retryStrategy: () => null,
  socketTimeout: 30_000,
  disconnectTimeout: 0,
} as const;

/** Connects on first use. Its errors never contain the password. */
export class RedisConnection {
  readonly #client: Redis;
  #failure: Error | undefined;

  constructor(url: string) {
    this.#client = new Redis({ ...parseUrl(url), ...OPTIONS });
    this.#client.on('error', (error) => {
      this.#failure ??= error;
    });
  }

  async one<Reply>(...command: RedisCommand): Promise<Reply> {
    return (await this.all<Reply>([command]))[0]!;
  }

  /** Sends the commands in one round trip. */
  async all<Reply>(commands: RedisCommand[]): Promise<Reply[]> {
    const replies = (await this.#client.pipeline(commands).exec()) ?? [];
    // If SELECT fails, the client only emits an error and goes on to read database 0.
    const failure: NodeJS.ErrnoException | null | undefined = this.#failure ?? replies.find(([error]) => error)?.[0];
    if (!failure) return replies.map(([, reply]) => reply as Reply);
    const { host, port } = this.#client.options;
    // Redis repeats the arguments of an unknown command, which may be AUTH.
    const problem = failure.message.replace(/, with args.*/s, '') || failure.code;
    const nextStep = 'Check the URL, and that its user has +@read and +select. It is safe to run the command again.';
    throw new CommandError(EXIT.unreadable, `Cannot read Redis at ${host}:${port}: ${problem}`, nextStep);
  }

  close(): void {
    this.#client.disconnect();
  }
}

function parseUrl(text: string): Pick<RedisOptions, 'host' | 'port' | 'username' | 'password' | 'db' | 'tls'> {
  // Do not echo the argument: a password in a malformed URL cannot be located and redacted.
  const invalid = new UsageError(
    '<redis-url> must look like redis://[credentials@]host:6379/0, or start with rediss:// for TLS. ' +
      'Percent-encode special characters in the password.',
  );
  if (!/^rediss?:\/\/[^/?#]+(\/\d*)?$/.test(text)) throw invalid;
  try {
    const url = new URL(text);
    const host = url.hostname.replace(/^\[|\]$/g, '');
    return {
      host,
      port: Number(url.port || 6379),
      username: decodeURIComponent(url.username),
      password: decodeURIComponent(url.password),
      db: Number(url.pathname.slice(1)),
      ...(url.protocol === 'rediss:' && { tls: isIP(host) ? {} : { servername: host } }),
    };
  } catch {
    throw invalid;
  }
}
