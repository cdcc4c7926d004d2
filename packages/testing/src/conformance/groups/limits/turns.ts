import { expect } from 'vitest';
import { BY, groupScope, initials, limitTests, numbered } from './limit-fixture.js';

export const turnRules = limitTests({
  async 'alternate across claims of one job'(limits) {
    await limits.add('A1 A2 A3 A4 A5 B1 B2 C1');
    expect(await limits.drain({ limit: 1 })).toBe('A1 B1 C1 A2 B2 A3 A4 A5');
  },

  async 'alternate within one claim'(limits) {
    await limits.add('A1 A2 A3 A4 A5 B1 B2 C1');
    expect(await limits.claim({ limit: 8 })).toBe('A1 B1 C1 A2 B2 A3 A4 A5');
  },

  async 'last for as many jobs as the weight, also across claims'(limits) {
    await limits.limitGroup('A', { weight: 3 });
    await limits.add(numbered('A', 400));
    await limits.add(numbered('B', 400));
    const claims: string[] = [];
    for (const limit of [1, 1, 3, 2, 93, 100, 100, 100]) claims.push(await limits.claim({ limit }));
    expect(initials(claims.join(' '))).toBe('AAAB'.repeat(100));
  },

  async 'include the jobs without a group as one group of weight 1'(limits) {
    await limits.limitGroups({ weight: 2 });
    await limits.add(`${numbered('j', 10)} ${numbered('A', 10)}`);
    expect(initials(await limits.claim({ limit: 9 }))).toMatch(/^(jAAjAAjAA|AAjAAjAAj)$/);
  },

  async 'come after priority, and keep the usual order within a group'(limits) {
    await limits.add('A1 B1', { priority: 5 });
    await limits.add('B2 B3', { priority: 1 });
    await limits.add('C1', { priority: 9 });
    await limits.add('A2', { priority: 3 });
    expect(await limits.claim()).toMatch(/^B2 B3 A2 (A1 B1|B1 A1) C1$/);
  },

  async 'follow a change of priority'(limits) {
    await limits.add('A1 A2 B1 B2', { priority: 5 });
    expect(await limits.claim({ limit: 1 })).toBe('A1');
    await limits.store.reprioritise(limits.select('B2'), 1, BY);
    await limits.store.reprioritise(limits.select('A2'), 9, BY);
    expect(await limits.claim()).toBe('B2 B1 A2');
  },

  async 'reach a new group within one round, and give it no credit'(limits) {
    await limits.add(`${numbered('A', 20)} ${numbered('B', 20)}`);
    await limits.claim({ limit: 10 });
    await limits.add(numbered('C', 20));
    expect(initials(await limits.claim({ limit: 9 }))).toMatch(/^(?=.{0,2}A)(?=.{0,2}B)(?=.{0,2}C)(...)\1\1$/);
  },

  async 'give no credit for the time that a group was paused'(limits) {
    await limits.pauseGroup('A');
    await limits.add(`${numbered('A', 10)} ${numbered('B', 10)}`);
    expect(initials(await limits.claim({ limit: 4 }))).toBe('BBBB');
    await limits.set(groupScope('A'), null);
    expect(initials(await limits.claim({ limit: 6 }))).toMatch(/^(ABABAB|BABABA)$/);
  },

  async 'pass over a full group, however long its backlog'(limits) {
    await limits.limitGroups({ concurrency: 1 });
    await limits.add(numbered('A', 1000));
    expect(await limits.claim()).toBe('A1');
    await limits.add('B1');
    expect(await limits.claim({ limit: 1 })).toBe('B1');
  },

  async 'pass over a full group of a better priority'(limits) {
    await limits.limitGroups({ concurrency: 1 });
    await limits.add('A1 A2', { priority: 0 });
    await limits.add('B1', { priority: 9 });
    expect(await limits.claim()).toBe('A1 B1');
  },

  async 'go round when the queue runs one job at a time'(limits) {
    await limits.limitQueue({ concurrency: 1 });
    await limits.add('A1 A2 A3 B1 B2 B3');
    expect(await limits.drain()).toBe('A1 B1 A2 B2 A3 B3');
  },

  async 'consider only the names that a claim asks for'(limits) {
    await limits.add('A1 C1', { name: 'bounce' });
    await limits.add('A2 A3 B1 B2');
    expect(await limits.claim({ names: ['send'] })).toMatch(/^(A2 B1 A3 B2|B1 A2 B2 A3)$/);
    expect(await limits.claimSorted({ names: ['bounce', 'other'] })).toBe('A1 C1');
  },

  async 'are not used up by groups that have only other names'(limits) {
    await limits.add('A1 B1 C1 D1 E1', { name: 'bounce' });
    await limits.add('F1');
    expect(await limits.claim({ names: ['send'], limit: 1 })).toBe('F1');
  },

  async 'include a group whose job becomes due'(limits) {
    await limits.add('A1', { delayMs: 300 });
    expect(await limits.next()).toBe('A1');
  },

  async 'are not given out while the queue is paused'(limits) {
    await limits.add('A1');
    await limits.store.pause('mail', BY);
    expect(await limits.claim()).toBe('');
    await limits.store.resume('mail', BY);
    expect(await limits.claim()).toBe('A1');
  },
});
