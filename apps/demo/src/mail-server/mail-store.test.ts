import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type MailHeader, readMailHeader } from './mail-header.js';
import { MailStore } from './mail-store.js';
import { mailFileName, receiptMessageId } from './message-id.js';

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'holdfast-mails-'));
});

afterEach(() => rm(directory, { recursive: true }));

describe('MailStore', () => {
  it('stores one file per Message-ID under concurrent deliveries', async () => {
    const stores = await Promise.all([MailStore.open(directory), MailStore.open(directory)]);
    const orders = Array.from({ length: 5 }, (_, order) => orderId(order));
    const deliveries = orders.flatMap((order) =>
      Array.from({ length: 12 }, (_, copy) => stores[copy % 2]!.save(...mail(receiptMessageId(order), `copy ${copy}`))),
    );

    const outcomes = await Promise.all(deliveries);

    expect(outcomes.filter((outcome) => outcome === 'stored')).toHaveLength(orders.length);
    expect((await readdir(directory)).sort()).toEqual(orders.map((order) => `order-${order}.eml`).sort());
    expect(stores[0]!.list().duplicatesDropped + stores[1]!.list().duplicatesDropped).toBe(55);
  });

  it('never overwrites the first copy', async () => {
    const store = await MailStore.open(directory);
    const id = receiptMessageId(orderId(1));
    expect(await store.save(...mail(id, 'first'))).toBe('stored');
    expect(await store.save(...mail(id, 'second'))).toBe('duplicate');
    expect((await store.read(mailFileName(id)))?.toString()).toContain('first');
  });

  it('remembers stored mails after a restart', async () => {
    const before = await MailStore.open(directory);
    await before.save(...mail('<one@example.org>', 'text'));
    await before.save(...mail('<two@example.org>', 'text'));

    const after = await MailStore.open(directory);

    expect(after.list().total).toBe(2);
    expect(
      after
        .list()
        .mails.map(({ messageId }) => messageId)
        .sort(),
    ).toEqual(['<one@example.org>', '<two@example.org>']);
    expect(await after.save(...mail('<one@example.org>', 'text'))).toBe('duplicate');
  });

  it('never uses a Message-ID as a path', async () => {
    const store = await MailStore.open(directory);
    const hostile = [
      '<../../escape@x>',
      '</etc/passwd>',
      '<order-../x@shop.holdfast.example>',
      `<${'a'.repeat(5000)}@x>`,
    ];
    for (const id of hostile) expect(await store.save(...mail(id, 'text'))).toBe('stored');
    expect(await readdir(directory)).toHaveLength(hostile.length);
    for (const name of await readdir(directory)) expect(name).toMatch(/^id-[0-9a-f]{64}\.eml$/);
  });

  it('reads only mail files', async () => {
    const store = await MailStore.open(directory);
    await writeFile(join(directory, 'secret.txt'), 'secret');
    for (const name of ['secret.txt', '../secret', '.', `order-${orderId(9)}.eml`]) {
      expect(await store.read(name)).toBeUndefined();
    }
  });

  it('removes only the partial files of earlier runs', async () => {
    const store = await MailStore.open(directory);
    await store.save(...mail('<one@example.org>', 'text'));
    await writeFile(join(directory, 'old-run.part'), 'half a ma');
    expect(await store.removeTemporaryFiles()).toBe(1);
    expect(await readdir(directory)).toEqual([mailFileName('<one@example.org>')]);
  });

  it('leaves no file behind when a write fails', async () => {
    const store = await MailStore.open(directory);
    await rm(directory, { recursive: true });
    await expect(store.save(...mail('<one@example.org>', 'text'))).rejects.toThrow(/ENOENT/);
    expect(store.list().total).toBe(0);
    await MailStore.open(directory);
    expect(await readdir(directory)).toEqual([]);
  });

  it('writes the whole message', async () => {
    const store = await MailStore.open(directory);
    const [message, header] = mail('<big@example.org>', 'x'.repeat(300_000));
    await store.save(message, header);
    expect(await readFile(join(directory, mailFileName('<big@example.org>')))).toEqual(Buffer.from(message));
  });
});

describe('readMailHeader', () => {
  it('joins folded lines and decodes encoded words', () => {
    const message = Buffer.from(
      'Subject: =?UTF-8?Q?Receipt_f=C3=BCr?=\r\n =?UTF-8?B?IGRpY2g=?=\r\nMESSAGE-ID:\r\n <a@b>\r\nTo: x@y.z\r\n\r\nMessage-ID: <body@b>\r\n',
    );
    expect(readMailHeader(message)).toEqual({ messageId: '<a@b>', to: 'x@y.z', subject: 'Receipt für dich' });
  });

  it('returns undefined if the header has no Message-ID', () => {
    expect(readMailHeader(Buffer.from('Subject: x\r\n\r\nMessage-ID: <body@b>\r\n'))).toBeUndefined();
  });
});

function orderId(number: number): string {
  return `00000000-0000-4000-8000-${String(number).padStart(12, '0')}`;
}

function mail(messageId: string, text: string): [Uint8Array, MailHeader] {
  const message = Buffer.from(`Message-ID: ${messageId}\r\nTo: ada@example.org\r\nSubject: Receipt\r\n\r\n${text}\r\n`);
  return [message, { messageId, to: 'ada@example.org', subject: 'Receipt' }];
}
