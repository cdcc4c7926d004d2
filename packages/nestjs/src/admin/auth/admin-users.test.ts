import { expect, it } from 'vitest';
import { HoldfastAdminModule } from '../admin.module.js';

const ADA = { name: 'ada', password: 'secret-of-ada', role: 'admin' };

function bootError(settings: object): string {
  try {
    HoldfastAdminModule.forRoot({ path: '/admin', ...settings });
    return 'no error';
  } catch (error) {
    return String(error);
  }
}

it.each<[unknown, string]>([
  [[{ ...ADA, password: undefined }], 'HoldfastAdminModule: users[0].password (user "ada") must be a string'],
  [[{ ...ADA, password: '' }], 'check that the variable is set'],
  [[{ ...ADA, password: 'secret' }], 'at least 8 characters, but received one of length 6'],
  [[{ ...ADA, password: 123456789 }], 'must be a string, but received a number'],
  [[{ ...ADA, password: 'secret-of-ada\n' }], 'trim the line break'],
  [[{ ...ADA, role: 'root' }], "'viewer', 'operator' or 'admin'"],
  [[{ ...ADA, name: '' }], 'users[0].name'],
  [[{ ...ADA, name: 'ada:secret' }], 'without colons'],
  [[{ name: 'ada', pasword: 'secret-of-ada', role: 'admin' }], 'users[0].pasword is unknown (did you mean password?)'],
  [[ADA, ADA], "users[1].name must be unique, but received 'ada'"],
  [[['ada', 'secret-of-ada']], 'but received an array'],
  [[], 'at least 1'],
  ['ada:secret-of-ada', 'an array'],
  [['ada:secret-of-ada'], 'an object with name, password and role'],
])('rejects the users %j without showing a password', (users, message) => {
  expect(bootError({ users })).toContain(message);
  expect(bootError({ users })).not.toMatch(/secret|123456789/);
});

it('rejects users together with authorize', () => {
  expect(bootError({ users: [ADA], authorize: () => null })).toContain('cannot be combined with users');
});
