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
  [[{ ...ADA, password: undefined }], 'users[0].password (user "ada") of HoldfastAdminModule is undefined'],
  [[{ ...ADA, password: '' }], 'check that the variable is set'],
  [[{ ...ADA, password: 'secret' }], 'is 6, but must be at least 8'],
  [[{ ...ADA, password: 123456789 }], 'is "number", but must be string'],
  [[{ ...ADA, password: 'secret-of-ada\n' }], 'trim the line break'],
  [[{ ...ADA, role: 'root' }], 'one of viewer, operator, admin'],
  [[{ ...ADA, name: '' }], 'users[0].name'],
  [[{ ...ADA, name: 'a:b' }], 'without colons'],
  [[{ name: 'ada', pasword: 'secret-of-ada', role: 'admin' }], '"pasword"'],
  [[ADA, ADA], 'users[1].name of HoldfastAdminModule is "ada", but must be unique'],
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
