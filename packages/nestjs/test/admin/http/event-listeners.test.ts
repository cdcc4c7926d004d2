import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { type BeforeApplicationShutdown, Injectable } from '@nestjs/common';
import { describe, expect, it, onTestFinished } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import { PLATFORMS, startAdminApp, viewer } from '../admin-app.js';

const EVENTS = '/admin/queues/api/v1/events';
const STREAMS_PER_ACTOR_MAX = 10;

class Gate {
  open: () => void = () => {};
  readonly opened = new Promise<void>((resolve) => {
    this.open = resolve;
  });
}

/** Delays shutdown, as draining workers do. */
@Injectable()
class SlowEnd implements BeforeApplicationShutdown {
  readonly begun = new Gate();
  readonly over = new Gate();

  async beforeApplicationShutdown(): Promise<void> {
    this.begun.open();
    await this.over.opened;
  }
}

describe.each(PLATFORMS)('event stream listeners on %s', (platform) => {
  it('do not count against the limit if they disconnect during authorization', async () => {
    const known = new Gate();
    const allCame = new Gate();
    const sockets: Socket[] = [];
    const app = await startAdminApp(platform, {
      settings: {
        authorize: async ({ request }) => {
          const { socket } = request as IncomingMessage;
          if (sockets.push(socket) === STREAMS_PER_ACTOR_MAX) allCame.open();
          await known.opened;
          return { role: 'viewer', actor: 'victor@example.org' };
        },
      },
    });
    onTestFinished(() => app.close());
    const leavers = Array.from({ length: STREAMS_PER_ACTOR_MAX }, () => get(`${app.origin}${EVENTS}`));
    for (const leaver of leavers) leaver.on('error', () => {});
    await allCame.opened;
    for (const leaver of leavers) leaver.destroy();
    // Authorization finishes only after the server has seen the disconnects.
    await Promise.all(sockets.map((socket) => new Promise((closed) => socket.once('close', closed))));
    known.open();
    const request = get(`${app.origin}${EVENTS}`);
    onTestFinished(() => void request.destroy());
    const [{ statusCode }] = (await once(request, 'response')) as [IncomingMessage];
    expect(statusCode).toBe(200);
  });

  it('do not block shutdown by reconnecting during it', async () => {
    const slow = new SlowEnd();
    const app = await startAdminApp(platform, {
      module: {
        module: class Application {},
        imports: [
          HoldfastAdminModule.forRoot({ path: '/admin/queues', ...viewer }),
          // Global like the workers' module, because Nest shuts global modules down last.
          { module: class Workers {}, global: true, providers: [{ provide: SlowEnd, useValue: slow }] },
        ],
      },
    });
    const closed = app.close();
    await slow.begun.opened;
    const request = get(`${app.origin}${EVENTS}`, { agent: false });
    onTestFinished(() => void request.destroy());
    request.on('error', () => {});
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    response.resume();
    slow.over.open();
    // The client never disconnects, so this hangs if the server leaves the stream open.
    await expect(closed).resolves.toBeUndefined();
  });
});
