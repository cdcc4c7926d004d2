import { type AdminRole } from '@holdfast/contract';
import {
  checkOneOf,
  checkOptions,
  checkText,
  invalidValue,
  inWords,
  type NamedValue,
  optionOf,
  receivedValue,
  STORE_LIMITS,
  typeOnly,
} from '@holdfast/contract/internal';
import { ADMIN_MODULE } from '../../option-rules.js';

/** Each role includes the ones before it. */
export const ROLES: readonly AdminRole[] = ['viewer', 'operator', 'admin'];

/** A user of the built-in login. */
export interface AdminUser {
  /**
   * The login name, which is case-sensitive and is recorded as the actor of each action. It must be unique, and have no
   * colon, control character or surrounding space.
   * @range 1 to 255 bytes
   */
  readonly name: string;
  /**
   * The password, without control characters. The type allows `process.env.X`, but the boot fails if the value is
   * `undefined`.
   * @range At least 8 characters
   */
  readonly password: string | undefined;
  /** What the user may do. See docs/operations/dashboard.md#access-control. */
  readonly role: AdminRole;
}

const PASSWORD_LENGTH_MIN = 8;
const CONTROL_CHARACTER = /\p{Cc}/u;
const PASSWORD_SHAPE = `a string of at least ${PASSWORD_LENGTH_MIN} characters`;
const USER_SHAPE = 'an object with name, password and role';

/** No error shows a value that could be a password. @throws InvalidArgumentError naming the user and the field */
export function checkUsers(users: readonly AdminUser[]): void {
  if (!Array.isArray(users)) throw invalidValue(option('users', 'The type of'), typeOnly(users), 'an array');
  if (users.length === 0) throw invalidValue(option('users', 'The length of'), users, 'an array of at least 1 user');
  const names = new Set<string>();
  for (const [index, user] of users.entries()) {
    const place = `users[${index}]`;
    checkUser(place, user);
    if (names.has(user.name.normalize())) throw invalidValue(option(`${place}.name`), user.name, 'unique');
    names.add(user.name.normalize());
  }
}

function checkUser(place: string, user: AdminUser): void {
  if (typeof user !== 'object' || user === null)
    throw invalidValue(option(place, 'The type of'), typeOnly(user), USER_SHAPE);
  if (Array.isArray(user)) throw invalidValue(option(place), typeOnly(user), USER_SHAPE);
  checkOptions(option(place), user, ['name', 'password', 'role']);
  const { name, password, role } = user;
  checkText(option(`${place}.name`), name, STORE_LIMITS.actorBytesMax);
  // HTTP Basic authentication separates the name from the password with a colon.
  if (name.includes(':') || CONTROL_CHARACTER.test(name) || name !== name.trim()) {
    throw invalidValue(
      option(`${place}.name`),
      name.replace(/:.+/s, ':***'),
      'a name without colons, control characters or surrounding spaces',
    );
  }
  checkOneOf(option(`${place}.role`), role, ROLES);
  checkPassword(`${place}.password (user ${JSON.stringify(name)})`, password);
}

function checkPassword(place: string, password: unknown): void {
  if (password === undefined || password === '') {
    const hint = 'If it comes from an environment variable, check that the variable is set.';
    throw invalidValue(option(place), password, PASSWORD_SHAPE, hint);
  }
  if (typeof password !== 'string') throw invalidValue(option(place, 'The type of'), typeOnly(password), 'a string');
  if (password.length < PASSWORD_LENGTH_MIN) {
    throw invalidValue(option(place, 'The length of'), inWords(`one of length ${password.length}`), PASSWORD_SHAPE);
  }
  const [control] = CONTROL_CHARACTER.exec(password) ?? [];
  if (control !== undefined) {
    const hint = 'If it is read from a file, trim the line break.';
    const received = inWords(`one with ${receivedValue(control)}`);
    throw invalidValue(option(place, 'A character in'), received, 'a string without control characters', hint);
  }
}

/** @param aspect Appears only in the error's `argument`. */
function option(path: string, aspect?: string): NamedValue {
  return { ...optionOf(ADMIN_MODULE, aspect === undefined ? path : `${aspect} ${path}`), path };
}
