import { expect, it } from 'vitest';
import { storePlace, withoutPasswords } from './store-place.js';

it.for([
  ['postgres://a@b/c', 'postgres'],
  ['PostgreSQL:///c', 'postgres'],
  ['mysql://a@b/c', 'mysql'],
  ['mariadb://a@b/c', 'mysql'],
  ['data/queue', 'directory'],
  ['C:\\data', 'directory'],
  ['postgres', 'directory'],
  ['mysql/queue', 'directory'],
  ['backups/2026-01-01T10:00:00', 'directory'],
] as const)('classifies %s as %s', ([word, place]) => {
  expect(storePlace(word)).toBe(place);
});

it('does not treat other URLs as directories', () => {
  expect(storePlace('redis://here')).toEqual({ scheme: 'redis' });
});

it.for([
  'postgres:/app@db/app',
  'mysql:app@db',
  'jdbc:postgresql://db/app',
  ' postgres://db/app',
  '"postgres://db/app"',
  'postgres//app:secret@db/app',
  'host=db dbname=app',
])('treats %s as a mistyped URL, not a directory', (word) => {
  expect(storePlace(word)).toEqual({ scheme: undefined });
});

it.for([
  ['postgres://app:secret@db/app', 'postgres://app:…@db/app'],
  ['mysql://:secret@db', 'mysql://:…@db'],
  ['postgres:/app:secret@db/app', 'postgres:/app:…@db/app'],
  ['postgres://app:se cr@et/@db/app does not exist.', 'postgres://app:…@db/app does not exist.'],
  ['postgres://app@db:5432/app', 'postgres://app@db:5432/app'],
  ['data/queue of ada@example.com: it is gone', 'data/queue of ada@example.com: it is gone'],
] as const)('shows %s as %s', ([text, shown]) => {
  expect(withoutPasswords(text)).toBe(shown);
});

it('hides passwords in the parameters of a URL', () => {
  const url = 'postgres://db/app?password=one&sslpassword=two&sslmode=require';
  expect(withoutPasswords(url)).toBe('postgres://db/app?password=…&sslpassword=…&sslmode=require');
});
