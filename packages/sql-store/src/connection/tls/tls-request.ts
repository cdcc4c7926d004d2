import { readFileSync } from 'node:fs';
import { unescape as decoded } from 'node:querystring';
import type { ConnectionOptions } from 'node:tls';
import { InvalidArgumentError } from '@holdfast/contract';
import { readFlag } from '@holdfast/contract/internal';
import { reasonOf } from '../call-failure.js';
import {
  isTlsParameter,
  normalized,
  settingOf,
  TLS_PARAMETERS,
  type TlsParameters,
  type TlsSetting,
  type Verification,
} from './tls-parameters.js';

/** Every place where a caller can ask for TLS. */
export interface TlsSources {
  readonly url: string | undefined;
  /** The driver's options. */
  readonly connection: Readonly<Record<string, unknown>>;
  readonly ssl: unknown;
}

/** What only one driver understands. */
export interface TlsDialect {
  readonly parameters?: TlsParameters;
  /** The options that a named `ssl` profile stands for, if there is such a profile. */
  readonly profile?: (name: string) => ConnectionOptions | undefined;
}

interface NamedSetting extends TlsSetting {
  /** For messages. */
  readonly name: string;
  readonly isOption: boolean;
}

/** Splits a query string, also at the second `?` that appending `?sslmode=…` to a URL with a query produces. */
const SEPARATOR = /&|\?(?=[\w-]*(?:ssl|tls)[\w-]*=)/i;

/**
 * Merges the TLS settings of a URL and of the options. Drivers ignore spellings that they do not know and let one
 * source override the other, so they are given only `url`, `connection` and the result of `options()`.
 */
export class TlsRequest {
  /** Without TLS parameters. */
  readonly url: string | undefined;
  /** Without TLS options. */
  readonly connection: Record<string, unknown> = {};
  /** The TLS parameters that were given, by normalized name. */
  readonly parameters = new Map<string, string>();
  /** `undefined` if no setting mentions encryption. */
  readonly encryption: TlsSetting['encryption'];
  readonly #dialect: TlsDialect;
  readonly #known: TlsParameters;
  readonly #settings: NamedSetting[] = [];

  /** @throws InvalidArgumentError for unsupported or contradictory settings */
  constructor({ url, connection, ssl }: TlsSources, dialect: TlsDialect) {
    this.#dialect = dialect;
    this.#known = { ...TLS_PARAMETERS, ...dialect.parameters };
    this.url = typeof url === 'string' ? this.#readUrl(url) : url;
    for (const [name, value] of Object.entries(connection)) {
      if (isTlsParameter(name, this.#known)) this.#add(name, value, true);
      else this.connection[name] = value;
    }
    this.#add('ssl', ssl, true);
    this.encryption = this.#encryption();
  }

  /**
   * Reads the certificate files.
   * @param alwaysVerifies whether `require` and `prefer` verify the certificate in this driver
   * @returns without `verification` if the driver's defaults for an `ssl` object apply
   * @throws InvalidArgumentError for a file that cannot be read
   */
  options(alwaysVerifies: boolean): { readonly ssl: ConnectionOptions; readonly verification?: Verification } {
    const ssl: ConnectionOptions = {};
    for (const setting of this.#settings) Object.assign(ssl, setting.details, filesOf(setting), defined(setting.ssl));
    if (this.parameters.has('sslcert') && ssl.key === undefined && ssl.ca === undefined) {
      // A client certificate is useless without its key. Prisma uses this parameter for the CA.
      ssl.ca = ssl.cert;
      delete ssl.cert;
    }
    if (this.#settings.some((setting) => setting.ssl?.rejectUnauthorized === true)) ssl.rejectUnauthorized = true;
    const verification = this.#verification(ssl.ca !== undefined, alwaysVerifies);
    if (verification === undefined) return { ssl };
    return { ssl: { ...ssl, rejectUnauthorized: verification !== 'none' }, verification };
  }

  /** Works on the text, because `pg` accepts URLs that `URL` does not, such as `postgres://user@/app`. */
  #readUrl(url: string): string {
    const [, base, query] = /^([^?]*)\?([^#]*)/.exec(url) ?? [];
    if (base === undefined || query === undefined) return url;
    const kept = query.split(SEPARATOR).filter((pair) => {
      const [name = '', ...value] = pair.split('=').map((part) => decoded(part.replaceAll('+', ' ')));
      // With an @ it is the end of a password that has an unescaped ?, and must not appear in an error.
      if (name.includes('@') || !isTlsParameter(name, this.#known)) return true;
      this.#add(name, value.length === 0 ? 'true' : value.join('='), false);
      return false;
    });
    return kept.length === 0 ? base : `${base}?${kept.join('&')}`;
  }

  #add(name: string, value: unknown, isOption: boolean): void {
    if (value === undefined || value === null) return;
    const isSsl = name === 'ssl';
    const profile = isSsl && typeof value === 'string' ? this.#dialect.profile?.(value) : undefined;
    const ssl = isSsl && typeof value === 'object' ? withBooleanFlag(value) : profile;
    const setting: TlsSetting = ssl ? { encryption: 'required', ssl } : settingOf(name, String(value), this.#known);
    this.parameters.set(normalized(name), String(ssl ? true : value));
    this.#settings.push({ ...setting, name: isOption ? `the option ${name}` : `${name} in the URL`, isOption });
  }

  #encryption(): TlsSetting['encryption'] {
    const asking = (wanted: TlsSetting['encryption']) =>
      this.#settings.filter(({ encryption }) => encryption === wanted);
    const [required] = asking('required');
    // `ssl: false` is what configuration code passes when it has nothing to add, so a URL overrides it.
    const off = asking('off').find(({ isOption }) => !isOption);
    if (off !== undefined && required !== undefined) {
      const message = `TLS is turned off by ${off.name} and requested by ${required.name}. Remove one of them.`;
      throw new InvalidArgumentError('TLS', message);
    }
    if (off !== undefined) return 'off';
    if (required !== undefined || this.#settings.some(({ files }) => files !== undefined)) return 'required';
    return (asking('preferred')[0] ?? asking('off')[0])?.encryption;
  }

  /** The strictest request wins. */
  #verification(hasCa: boolean, alwaysVerifies: boolean): Verification | undefined {
    const some = (test: (setting: NamedSetting) => boolean) => this.#settings.some(test);
    const isAsked = (wanted: Verification) => some(({ verification }) => verification === wanted);
    // Anyone can get a certificate from a public CA, so without a private CA only the host name proves anything.
    if (isAsked('full') || isAsked('ca')) return isAsked('full') || !hasCa ? 'full' : 'ca';
    const insists = some(
      ({ ssl, isOption }) => ssl?.rejectUnauthorized === true || (isOption && ssl?.ca !== undefined),
    );
    if (isAsked('none') && !insists) return 'none';
    if (some(({ ssl }) => ssl !== undefined)) return undefined;
    const isLenient = some((one) => one.verifiesByDefault === false) && !some((one) => one.verifiesByDefault === true);
    if (alwaysVerifies || !isLenient) return 'full';
    return hasCa ? 'ca' : 'none';
  }
}

/** `key` is read by name, because `pg` makes it non-enumerable in an object that the application also gave to it. */
function defined(ssl: ConnectionOptions = {}): ConnectionOptions {
  return Object.fromEntries(Object.entries({ ...ssl, key: ssl.key }).filter(([, value]) => value !== undefined));
}

function filesOf({ name, files = {} }: NamedSetting): ConnectionOptions {
  const read = (path: string) => {
    try {
      return readFileSync(path, 'utf8');
    } catch (error) {
      throw new InvalidArgumentError(name, path, 'the path of a readable PEM file', `${reasonOf(error)}.`);
    }
  };
  return Object.fromEntries(Object.entries(files).map(([option, path]) => [option, read(path)]));
}

/** Node verifies certificates unless the flag is exactly `false`, so an empty variable must not become that. */
function withBooleanFlag(ssl: ConnectionOptions): ConnectionOptions {
  const flag: unknown = ssl.rejectUnauthorized;
  if (typeof flag !== 'string' || flag.trim() === '') return ssl;
  return { ...defined(ssl), rejectUnauthorized: readFlag('ssl.rejectUnauthorized', flag) };
}
