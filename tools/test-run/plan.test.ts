import { describe, expect, it, vi } from 'vitest';
import { chooseSteps, runSteps, type Step } from './plan.mjs';

function step(name: string, needs: readonly string[], outcome: boolean | Error): Step {
  return {
    name,
    needs,
    run: async () => {
      if (outcome instanceof Error) throw outcome;
      return { passed: outcome };
    },
  };
}

describe('runSteps', () => {
  const statuses = async (steps: readonly Step[]) =>
    (await runSteps(steps, () => 0)).map(({ name, status, note }) =>
      [name, status, note].filter((part) => part).join(': '),
    );

  it('continues after a failure with the steps that do not need the failed one', async () => {
    expect(await statuses([step('build', [], true), step('lint', [], false), step('unit', ['build'], true)])).toEqual([
      'build: passed',
      'lint: failed',
      'unit: passed',
    ]);
  });

  it('reports the root cause for each step that could not run', async () => {
    expect(
      await statuses([step('install', [], false), step('build', ['install'], true), step('unit', ['build'], true)]),
    ).toEqual(['install: failed', 'build: not run: install failed', 'unit: not run: install failed']);
  });

  it('treats a thrown error as a failure and keeps its message', async () => {
    expect(await statuses([step('browser', [], new Error('no Chromium')), step('lint', [], true)])).toEqual([
      'browser: failed: no Chromium',
      'lint: passed',
    ]);
  });

  it('runs a step whose dependency was not selected', async () => {
    expect(await statuses([step('unit', ['build'], true)])).toEqual(['unit: passed']);
  });

  describe('with a background step', () => {
    /** Steps that record when they start and finish. The slow one finishes when `end` is called. */
    function backgroundSteps() {
      const events: string[] = [];
      let end = (_outcome: { passed: boolean }) => {};
      const slow: Step = {
        name: 'slow',
        needs: [],
        inBackground: true,
        run: () => {
          events.push('slow begins');
          return new Promise((resolve) => {
            end = (outcome) => {
              events.push('slow ends');
              resolve(outcome);
            };
          });
        },
      };
      const quick = (name: string, more: Partial<Step> = {}): Step => ({
        name,
        needs: [],
        run: async () => {
          events.push(name);
          return { passed: true };
        },
        ...more,
      });
      return { events, slow, quick, end: (outcome: { passed: boolean }) => end(outcome) };
    }

    it('starts later steps at once, waits for it at the end, and keeps the results in order', async () => {
      const { events, slow, quick, end } = backgroundSteps();
      const last = quick('last', {
        run: async () => {
          end({ passed: true });
          return { passed: true };
        },
      });
      const results = await runSteps([slow, quick('quick'), last], () => 0);
      expect(events).toEqual(['slow begins', 'quick', 'slow ends']);
      expect(results.map(({ name }) => name)).toEqual(['slow', 'quick', 'last']);
    });

    it('runs it in the foreground if it is the last step', async () => {
      const flags: boolean[] = [];
      const beside: Step = {
        name: 'beside',
        needs: [],
        inBackground: true,
        run: async ({ inBackground }) => {
          flags.push(inBackground);
          return { passed: true };
        },
      };
      await runSteps([beside, backgroundSteps().quick('quick')], () => 0);
      await runSteps([beside], () => 0);
      expect(flags).toEqual([true, false]);
    });

    it('waits for it before a step that needs it, and skips that step if it fails', async () => {
      const { events, slow, quick, end } = backgroundSteps();
      const results = runSteps([slow, quick('quick'), quick('user', { needs: ['slow'] })], () => 0);
      await vi.waitFor(() => expect(events).toEqual(['slow begins', 'quick']));
      end({ passed: false });
      expect((await results).map(({ name, status }) => `${name}: ${status}`)).toEqual([
        'slow: failed',
        'quick: passed',
        'user: not run',
      ]);
      expect(events).toEqual(['slow begins', 'quick', 'slow ends']);
    });

    it('waits for it before a step that comes after it, and runs that step even if it fails', async () => {
      const { events, slow, quick, end } = backgroundSteps();
      const results = runSteps([slow, quick('quick'), quick('later', { after: ['slow'] })], () => 0);
      await vi.waitFor(() => expect(events).toEqual(['slow begins', 'quick']));
      end({ passed: false });
      expect((await results).map(({ status }) => status)).toEqual(['failed', 'passed', 'passed']);
      expect(events).toEqual(['slow begins', 'quick', 'slow ends', 'later']);
    });
  });

  it('measures each step', async () => {
    const readings = [1_000, 3_500];
    const [result] = await runSteps([step('build', [], true)], () => readings.shift() ?? 0);
    expect(result?.seconds).toBe(2.5);
  });
});

describe('chooseSteps', () => {
  const known = ['install', 'build', 'unit'];

  it('passes on everything from the first word that is not a step name', () => {
    expect(chooseSteps(['build', 'unit', 'packages/core', '-t', 'unit'], known)).toEqual({
      names: ['build', 'unit'],
      testArguments: ['packages/core', '-t', 'unit'],
    });
  });
});
