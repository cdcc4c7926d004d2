import { describe, expect, it } from 'vitest';
import { JobTimeoutError } from '../errors.js';
import type { JobError } from '../job-error.js';
import { errorKind, errorKindAs, maskAddresses, refinesFingerprint } from './error-fingerprint.js';

function error(message: string, changes: Partial<JobError> = {}): JobError {
  return { class: 'Error', message, ...changes };
}

const STACK = (line: number, root = '/srv/app') => `Error: x
    at Object.<anonymous> (node:internal/process/task_queues:95:5)
    at request (${root}/node_modules/got/index.js:12:3)
    at async send (${root}/src/mail/mailer.js:${line}:9)
    at new Run (file://${root}/src/mail/run.js:${line + 7}:1)
    at ${root}/src/main.js:1:1`;

/** Each normalized message, with original messages that must map to it. */
const ALIKE: readonly (readonly [string, readonly string[]])[] = [
  ['connect ECONNREFUSED <ip>', ['connect ECONNREFUSED 10.0.0.7:5432', 'connect ECONNREFUSED 127.0.0.1:1']],
  ['job <number> failed after <number> ms', ['job 1 failed after 20 ms', 'job 99 failed after 3.5 ms']],
  ['no user <uuid>', ['no user 123e4567-e89b-12d3-a456-426614174000', 'no user 00000000-0000-0000-0000-00000000000A']],
  ['bad digest <hex>', ['bad digest deadbeef01', 'bad digest 0xff', 'bad digest 9f86d081884c7d65']],
  ['<text> is not a valid email', ['"a@b" is not a valid email', "'' is not a valid email"]],
  ['no room for <address>', ['no room for ann@example.org', 'no room for bob.x+y@mail.example']],
  [
    'expired at <date>',
    ['expired at 2026-11-30T10:41:07.123Z', 'expired at 2025-01-01', 'expired at 2025-01-01 10:00'],
  ],
  ['ENOENT: no such file or directory, open <text>', ["ENOENT: no such file or directory, open '/a/b'"]],
  ['cannot read <path>', ['cannot read /var/lib/x/y.txt', 'cannot read C:\\data\\x.bin']],
  ['GET <url> gave 502', ['GET https://example.org/a?b=1 gave 502', 'GET http://x.test:80/ gave 502']],
  ['order <number> not found', ['order 404 not found', 'order 503 not found']],
  ['unknown zip code <number>', ['unknown zip code 90210', 'unknown zip code 10115']],
  ['query returned <number> rows', ['query returned 500 rows', 'query returned 404 rows']],
  ['HTTP 503 for order <number>', ['HTTP 503 for order 503', 'HTTP 503 for order 404']],
  ['no cus_<id>: declined', ['no cus_NffrFeUfNV2Hib: declined', 'no cus_QXgLpwZrKdTbvm: declined']],
  ['cus_<id> is gone', ['cus_gjc4laoy2uk731 is gone', 'cus_Rastenolimark7 is gone', 'cus_NffrFeUfNV2pin is gone']],
  ['no <id>.', ['no 01JG0123456789STATEMENT012.', 'no cm5center0000interstate12.']],
  ['ch_<id> failed', ['ch_3MmlLrLkdIwHu7ix0snN0B15 failed', 'ch_3MtwBwLkdIwHu7ix28a3tqPa failed']],
  ['cs_test_<id>', ['cs_test_a11YYufWQzNY63zpQ6QSNRQhkUpVph4WRmzW0zWJO2znZKdVujZ0N0S22u']],
  ['no <id>', ['no cjld2cjxh0000qzrmn831i7rn', 'no tz4a98xxat96iws9zmbrgj3a', 'no V1StGXR8_Z5jdHi6B-myT']],
  ['no order_<id>', ['no order_01ARZ3NDEKTSV4RRFFQ69G5FAV', 'no order_01BX5ZZKBKACTAV9WEVGEMMVRZ']],
  ["Can't find <text> in Ada's list", ["Can't find 'a' in Ada's list", "Can't find 'b c' in Ada's list"]],
  ["Can't bill the users' bank", ["Can't bill the users' bank"]],
  ["L'adresse manque pour l'envoi <number>", ["L'adresse manque pour l'envoi 1", "L'adresse manque pour l'envoi 2"]],
  ['no name <text>', ["no name 'O'Brien'", "no name 'Ada's friend'"]],
  [
    '发送给<address>失败：邮箱已满',
    ['发送给li@example.com失败：邮箱已满', '发送给wang.2@mail.example.cn失败：邮箱已满'],
  ],
  ['请求<url>失败：超时', ['请求https://example.cn/a失败：超时', '请求https://example.cn/北京/b?c=1失败：超时']],
  ['req_<id>', ['req_7c1f0d9be2a64b53a8e4f6d2c90b1e37', 'req_123e4567-e89b-12d3-a456-426614174000']],
  ['chatcmpl-<id>', ['chatcmpl-B9MBs8CjcvOU2jLn4n570S5qMJKcT', 'chatcmpl-AXk3fZq7Lw0pRt5VbN2mYc8HdJe4s']],
  ['SM<id>', ['SM1f0e8ae6ade43cb3c0ce4525424e404f', 'SM87105da94bff44b999e4e6eb90d8eb6a']],
  ['Request ID: <id>;', ['Request ID: 4Q8XKZ0PJW7M2NVT;', 'Request ID: q3/Zx+9KfW0pLr7vT2yB/Nc5mHd8Ja1sUg4e=;']],
  ['<id> not found', ['C024BE91LQZ not found', '1BxiMVs0XRA5nFMdKvBdBZjgmUUqptlbs74OgvE2upms not found']],
  ['ray <id>', ['ray 8c5fd11fa60cb407-SJC', 'ray 8d01a2b3c4e5f678-FRA']],
  ['first line', ['first line\nsecond 1', 'first line\n  at somewhere']],
  ['', ['', '   ', '\n\n']],
];

describe('errorKind', () => {
  it.each(ALIKE)('normalizes messages to %j', (message, messages) => {
    const kinds = messages.map((one) => errorKind(error(one)));
    expect(kinds.map((kind) => kind.message)).toEqual(messages.map(() => message));
    expect(new Set(kinds.map(({ fingerprint }) => fingerprint)).size).toBe(1);
  });

  it('gives different causes different fingerprints', () => {
    const all = ALIKE.map(([, [message]]) => errorKind(error(message ?? '')).fingerprint);
    expect(new Set(all).size).toBe(ALIKE.length);
    expect(errorKind(error('x')).fingerprint).not.toBe(errorKind(error('x', { class: 'TypeError' })).fingerprint);
  });

  it.each([
    ['HTTP #', '503', '404'],
    ['HTTP/1.1 # from upstream', '503', '404'],
    ['Request failed with status code #', '503', '404'],
    ['Response code # (unexpected)', '503', '404'],
    ['POST https://example.org/hook returned #', '503', '404'],
    ['Webhook failed: #', '503', '404'],
    ['no rates (caused by #)', '503', '404'],
    ['# status code (no body)', '503', '429'],
    ['upstream said #', '502 Bad Gateway', '400 Bad Request'],
    ['ffmpeg exited with code #', '1', '137'],
    ['SQLSTATE[#]', '42P01', '42P07'],
    ['#: statement failed', 'ORA-00942', 'ORA-00001'],
    ['no mail (caused by {"status":#})', '550', '421'],
    ['{"error":{"code":"#"}}', 'card_declined', 'expired_card'],
  ])('distinguishes the codes in %j and includes them in the message', (template, ...codes) => {
    const kinds = codes.map((code) => errorKind(error(template.replace('#', code))));
    expect(kinds.map(({ message }) => message)).toEqual(codes.map((code) => expect.stringContaining(code)));
    expect(kinds[0]?.fingerprint).not.toBe(kinds[1]?.fingerprint);
  });

  it('keeps the fingerprints that are already stored, and extends them for errors with codes', () => {
    expect(errorKind(error('mailbox 7 is full')).fingerprint).toBe('1-e560931bb502ee2c');
    expect(refinesFingerprint(errorKind(error('HTTP 503')).fingerprint, '1-3fcf32838b928aa1')).toBe(true);
  });

  it.each([
    'orders_customer_id_fkey',
    'S3ServiceExceptionHandler',
    'idx_userAccountSettings',
    'idx_maxColumnWidths',
    'ERR_HTTP2_STREAM_CANCEL',
    'FK_e12875dfb3b1d92d7d7c5377e22',
    'invoice20240101120000123456',
    'myJob_2024_01_01_1200',
    '"cus_NffrFeUfNV2Hib"',
    'GET /users/<id>',
  ])('keeps the stored fingerprint of %s', (message) => {
    expect(errorKind(error(message))).toEqual(errorKindAs('1-', error(message)));
  });

  it.each([
    "Can't connect",
    "column 'a' of 'b c'",
    "got b'a b' and column'c'",
    "字段'name'不能为'空'",
    '发送给 li@example.com 失败',
    'GET https://example.cn/北京 failed',
    'Request ID: 123e4567-e89b-12d3-a456-426614174000',
    'request id req_011CSHoEeqs5C35K2UUqR7Fy',
    'request id already-registered',
    'GET /v1/files/file-B9MBs8CjcvOU2jLn4n570S',
    'fk_7c1f0d9be2a64b53a8e4f6d2c90b1e37',
    'getS3ObjectByETagAndVersionId',
    'ORD20240101A00001 of C0123456789',
    "Can't use password=it's for Ada's account",
    '请求https://example.cn/a?code=x1密abc失败',
  ])('keeps the fingerprint that 0.3.0 stored for %s', (message) => {
    expect(errorKind(error(message))).toEqual(errorKindAs('2-', error(message)));
  });

  it('still computes the fingerprints that 0.3.0 stored for the errors that it grouped wrongly', () => {
    const kindOf = (message: string) => errorKindAs('2-', error(message));
    expect(kindOf("Can't bill Ada's card").message).toBe('Can<text>s card');
    expect(kindOf('发送给li@example.com失败').message).toBe('<address>');
    expect(errorKind(error("Can't bill Ada's card")).fingerprint).toMatch(/^3-/);
  });

  it('never adds errors with ids to a group that a release stored', () => {
    expect(errorKind(error('no cus_NffrFeUfNV2Hib'))).not.toEqual(errorKind(error('no cus_<id>')));
    expect(inStep('cus_NffrFeUfNV2Hib').fingerprint).toMatch(/^1-/);
    expect(inStep('cus_qxglPwZrKdtbvm').fingerprint).toMatch(/^2-/);
  });

  const inStep = (name: string) => errorKind(error(`The step "${name}" failed. (caused by HTTP 503)`));

  it.each([
    ['item-<id>', 'item-17', 'item-18000000'],
    ['page<id>', 'page1', 'page22'],
    ['ship_<id>', 'ship_123e4567-e89b-12d3-a456-426614174000', 'ship_507f1f77bcf86cd799439011'],
    ['charge:cus_<id>', 'charge:cus_NffrFeUfNV2Hib', 'charge:cus_9s6XKzkNRiz8i3'],
    ['sync <id>', 'sync 01ARZ3NDEKTSV4RRFFQ69G5FAV', 'sync cjld2cjxh0000qzrmn831i7rn'],
    ['bill:cus_<id>', 'bill:cus_qxglPwZrKdtbvm', 'bill:cus_zzkwRt4bQmxvLp'],
    ['mail-<id>', 'mail-ann@example.org', 'mail-bob.x@mail.example'],
  ])('has one group for the steps %j', (general, one, other) => {
    expect(inStep(one)).toEqual(inStep(other));
    expect(inStep(one).message).toBe(`The step "${general}" failed. (caused by HTTP 503)`);
  });

  it.each([
    ['charge', 'notify'],
    ['item-17-charge', 'item-17-notify'],
    ['charge-ann@example.org', 'notify-ann@example.org'],
    ['s3Upload', 's3Delete'],
    ['sendPDFToCRM', 'sendXMLToERP'],
    ['copyS3ToEc2', 'moveS3ToEc2'],
    ['GetUserFromTheStore', 'PutUserIntoTheStore'],
    ['списать', 'уведомить'],
  ])('separates the steps %j and %j within the group that releases stored', (...names) => {
    const [one, other] = names.map((name) => inStep(name).fingerprint);
    expect(one).not.toBe(other);
    const stored = errorKind(error('The step <text> failed. (caused by HTTP 503)')).fingerprint;
    expect(refinesFingerprint(one!, stored)).toBe(true);
  });

  it("uses the application's stack frames, ignoring the install directory and line numbers", () => {
    const one = errorKind(error('', { stack: STACK(3) }));
    expect(one.frame).toBe('send mail/mailer.js');
    expect(errorKind(error('', { stack: STACK(80, '/home/ann/shop') }))).toEqual(one);
    const other = errorKind(error('', { stack: STACK(3).replace('send', 'receive') }));
    expect(other.fingerprint).not.toBe(one.fingerprint);
    expect(errorKind(error('')).fingerprint).not.toBe(one.fingerprint);
  });

  it('prefixes the fingerprint with the algorithm version', () => {
    expect(errorKind(error('x')).fingerprint).toMatch(/^1-[0-9a-f]{16}$/);
  });

  it('runs in linear time on pathological input', () => {
    for (const text of ['"'.repeat(8192), 'a@'.repeat(4096), '/a'.repeat(4096), '0'.repeat(8192), '\\'.repeat(8192)]) {
      const stack = Array.from({ length: 500 }, () => `    at ${text.slice(0, 400)}`).join('\n');
      expect(errorKind({ class: text, message: text, stack }).fingerprint).toMatch(/^1-/);
    }
  });
});

it('gives the timeouts of different jobs one fingerprint', () => {
  const kindOf = (id) => errorKind({ class: 'JobTimeoutError', message: new JobTimeoutError(id, 2000).message });
  expect(kindOf('qeyag-2h')).toEqual(kindOf('qeyag-4q'));
});

it.each([
  ['ada@example.com got 550 from 192.0.2.7:25', '<address> got 550 from <ip>'],
  ['GET https://example.com/reset?user=ada failed', 'GET <url> failed'],
  ['connect ETIMEDOUT 2001:db8::beef:443', 'connect ETIMEDOUT <ip>'],
  ['::1:27017 and [2001:db8:0:1:2:3:4:5]', '<ip> and [<ip>]'],
  ['std::bad_alloc in "id::date" at 12:30:45', 'std::bad_alloc in "id::date" at 12:30:45'],
])('masks only the addresses in %s', (text, masked) => {
  expect(maskAddresses(text)).toBe(masked);
});
