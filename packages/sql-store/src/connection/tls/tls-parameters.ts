import type { ConnectionOptions } from 'node:tls';
import { InvalidArgumentError } from '@holdfast/contract';
import { oneOf } from '@holdfast/contract/internal';

/** `ca` checks who signed the server's certificate, and `full` also checks its host name. */
export type Verification = 'none' | 'ca' | 'full';

/** What one URL parameter or option asks for. */
export interface TlsSetting {
  readonly encryption?: 'off' | 'preferred' | 'required';
  readonly verification?: Verification;
  /** Whether this setting implies certificate verification when no other setting specifies it. */
  readonly verifiesByDefault?: boolean;
  readonly files?: { readonly ca?: string; readonly cert?: string; readonly key?: string };
  /** An `ssl` object of the driver. */
  readonly ssl?: ConnectionOptions;
  /** Individual TLS options, which take effect only if another setting enables TLS. */
  readonly details?: ConnectionOptions;
}

/** By normalized name: the meaning of each normalized value, or a function for a parameter with free text. */
export type TlsParameters = Readonly<
  Record<string, Readonly<Record<string, TlsSetting>> | ((value: string) => TlsSetting)>
>;

const OFF: TlsSetting = { encryption: 'off' };
const ON: TlsSetting = { encryption: 'required', verifiesByDefault: true };
const PREFER: TlsSetting = { encryption: 'preferred', verifiesByDefault: false };
const REQUIRE: TlsSetting = { encryption: 'required', verifiesByDefault: false };
const NO_VERIFY: TlsSetting = { encryption: 'required', verification: 'none' };
const VERIFY_CA: TlsSetting = { encryption: 'required', verification: 'ca' };
const VERIFY_FULL: TlsSetting = { encryption: 'required', verification: 'full' };

const MODES = {
  disable: OFF,
  disabled: OFF,
  allow: PREFER,
  prefer: PREFER,
  preferred: PREFER,
  require: REQUIRE,
  required: REQUIRE,
  noverify: NO_VERIFY,
  skipverify: NO_VERIFY,
  verifyca: VERIFY_CA,
  verifyfull: VERIFY_FULL,
  verifyidentity: VERIFY_FULL,
};

const flag = (on: TlsSetting, off: TlsSetting = {}) => ({ true: on, 1: on, false: off, 0: off });
const SWITCH = { ...flag(ON, OFF), ...MODES };

/** The spellings of libpq, the MySQL client, JDBC, Prisma, PyMySQL and Go's MySQL driver. */
export const TLS_PARAMETERS: TlsParameters = {
  sslmode: MODES,
  ssl: SWITCH,
  tls: SWITCH,
  usessl: flag(REQUIRE, OFF),
  requiressl: flag(REQUIRE),
  sslaccept: { strict: VERIFY_FULL, acceptinvalidcerts: NO_VERIFY },
  verifyservercertificate: flag(VERIFY_CA, { verification: 'none' }),
  sslverifycert: flag(VERIFY_CA, { verification: 'none' }),
  sslverifyidentity: flag(VERIFY_FULL),
  sslrootcert: (ca) => (ca === 'system' ? VERIFY_FULL : { files: { ca } }),
  sslca: (ca) => ({ files: { ca } }),
  sslcert: (cert) => ({ files: { cert } }),
  sslkey: (key) => ({ files: { key } }),
  sslpassword: (passphrase) => ({ details: { passphrase } }),
};

/** `ssl-mode`, `ssl_mode` and `sslMode` are one parameter, and `VERIFY_CA` and `verify-ca` are one value. */
export function normalized(text: string): string {
  return text.toLowerCase().replace(/[-_]/g, '');
}

/** Also true for names that are not supported, so that they are rejected instead of ignored. */
export function isTlsParameter(name: string, known: TlsParameters): boolean {
  return Object.hasOwn(known, normalized(name)) || /(?<![a-z])(ssl|tls)/i.test(name) || /SSL|Ssl|TLS|Tls/.test(name);
}

/** @throws InvalidArgumentError for a name or a value that is not supported */
export function settingOf(name: string, value: string, known: TlsParameters): TlsSetting {
  const meanings = Object.hasOwn(known, normalized(name)) ? known[normalized(name)] : undefined;
  if (meanings === undefined) {
    const hint = 'Remove it, and pass what it sets in the ssl option.';
    throw new InvalidArgumentError('A TLS parameter', name, 'a supported one, such as sslmode or sslrootcert', hint);
  }
  if (value === '') return {};
  if (typeof meanings === 'function') return meanings(value);
  if (name === 'ssl' && value.startsWith('{')) return jsonSetting(value);
  const setting = Object.hasOwn(meanings, normalized(value)) ? meanings[normalized(value)] : undefined;
  if (setting !== undefined) return setting;
  const allowed =
    'verifyfull' in meanings ? 'disable, prefer, require, no-verify, verify-ca or verify-full' : undefined;
  throw new InvalidArgumentError(name, value, allowed ?? oneOf(Object.keys(meanings)));
}

/** `mysql2` takes its `ssl` object in the URL. */
function jsonSetting(json: string): TlsSetting {
  let parsed: ConnectionOptions;
  try {
    parsed = JSON.parse(json);
  } catch {
    // The error omits the JSON, which may contain a passphrase.
    throw new InvalidArgumentError(
      'ssl',
      'The ssl parameter is not valid JSON. Use an object such as {"rejectUnauthorized":true}.',
    );
  }
  const { rejectUnauthorized, ...others } = parsed;
  return rejectUnauthorized === false ? { ...NO_VERIFY, ssl: others } : { encryption: 'required', ssl: parsed };
}
