import { describe, expect, it } from 'vitest';
import { redactJson } from './redact-json.js';

const isSecret = (path: readonly string[]) => path.at(-1) === 'pass' || path.join('.') === 'list.1.x';

describe('redactJson', () => {
  it.each([
    ['{"pass":"a"}', '{"pass":"[redacted]"}'],
    ['{ "pass" : {"a":[1,"}"]} , "b":1 }', '{ "pass" : "[redacted]" , "b":1 }'],
    ['{"a":{"pass":12.50}}', '{"a":{"pass":"[redacted]"}}'],
    ['{"list":[{"x":1},{"x":2,"y":3}]}', '{"list":[{"x":1},{"x":"[redacted]","y":3}]}'],
    ['{"p\\u0061ss":"a\\"b"}', '{"p\\u0061ss":"[redacted]"}'],
    ['{"pass":1,"pass":2}', '{"pass":"[redacted]","pass":"[redacted]"}'],
  ])('redacts %s to %s', (text, shown) => {
    expect(redactJson(text, isSecret, String)).toBe(shown);
  });

  it.each(['{}', '[]', ' 1970670598291982290 ', '{"a":[1e400,-0,{"b":"\\\\"}],"a":""}', '"pass"', 'null'])(
    'leaves JSON without secrets unchanged: %s',
    (text) => {
      expect(redactJson(text, isSecret, String)).toBe(text);
    },
  );

  it('returns undefined for text that is not JSON', () => {
    for (const text of ['', 'pass', '{"pass":"a"', "{'pass':1}"])
      expect(redactJson(text, isSecret, String)).toBeUndefined();
  });

  it('hides values that are nested too deeply, and terminates', () => {
    const deep = `${'{"a":'.repeat(5000)}{"pass":"x"}${'}'.repeat(5000)}`;
    const shown = redactJson(deep, isSecret, String);
    expect(shown).not.toContain('pass');
    expect(shown).toContain('[redacted]');
  });
});
