import { type AdminRole, InvalidArgumentError } from '@holdfast/contract';
import { checkKeys, checkText, STORE_LIMITS } from '@holdfast/contract/rules';

/** Each role includes the ones before it. */
export const ROLES: readonly AdminRole[] = ['viewer', 'operator', 'admin'];

/** A user of the built-in login. */
export interface AdminUser {
  /** Case-sensitive. Recorded as the actor of each action. */
  readonly name: string;
  /** At least 8 characters. The type allows `process.env.X`; the boot fails if the value is `undefined`. */
  readonly password: string | undefined;
  readonly role: AdminRole;
}

const PASSWORD_LENGTH_MIN = 8;
const CONTROL_CHARACTER = /\p{Cc}/u;
const USER_SHAPE = 'an object with name, password and role';

/** No error shows a value that could be a password. @throws InvalidArgumentError naming the user and the field */
export function checkUsers(users: readonly AdminUser[]): void {
  if (!Array.isArray(users)) throw invalid('The type of users', typeof users, `an array, each item ${USER_SHAPE}`);
  if (users.length === 0) throw invalid('The length of users', 0, 'at least 1');
  const names = new Set<string>();
  for (const [index, user] of users.entries()) {
    const place = `users[${index}]`;
    checkUser(place, user);
    if (names.has(user.name.normalize())) throw invalid(`${place}.name`, user.name, 'unique');
    names.add(user.name.normalize());
  }
}

function checkUser(place: string, user: AdminUser): void {
  if (typeof user !== 'object' || user === null) throw invalid(`The type of ${place}`, typeof user, USER_SHAPE);
  checkKeys(`${place} of HoldfastAdminModule`, user, ['name', 'password', 'role']);
  const { name, password, role } = user;
  checkText(`${place}.name of HoldfastAdminModule`, name, STORE_LIMITS.actorBytesMax);
  // HTTP Basic authentication separates the name from the password with a colon.
  if (name.includes(':') || CONTROL_CHARACTER.test(name) || name !== name.trim()) {
    throw invalid(`${place}.name`, name, 'a name without colons, control characters or surrounding spaces');
  }
  if (!ROLES.includes(role)) throw invalid(`${place}.role`, role, `one of ${ROLES.join(', ')}`);
  checkPassword(`${place}.password (user ${JSON.stringify(name)})`, password);
}

function checkPassword(place: string, password: unknown): void {
  if (password === undefined || password === '') {
    const hint = 'If it comes from an environment variable, check that the variable is set.';
    throw invalid(place, password, `a string of at least ${PASSWORD_LENGTH_MIN} characters`, hint);
  }
  if (typeof password !== 'string') throw invalid(`The type of ${place}`, typeof password, 'string');
  if (password.length < PASSWORD_LENGTH_MIN) {
    throw invalid(`The length of ${place}`, password.length, `at least ${PASSWORD_LENGTH_MIN}`);
  }
  const [control] = CONTROL_CHARACTER.exec(password) ?? [];
  if (control !== undefined) {
    const hint = 'If it is read from a file, trim the line break.';
    throw invalid(`A character in ${place}`, control, 'one that can be typed', hint);
  }
}

function invalid(option: string, given: unknown, allowed: string, hint?: string): InvalidArgumentError {
  return new InvalidArgumentError(`${option} of HoldfastAdminModule`, given, allowed, hint);
}
