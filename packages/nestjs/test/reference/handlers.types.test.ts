import type { DependencyOutcome } from '@holdfast/contract';
import type * as core from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { exactly, type KeysOf, rowsOf } from './reference-page.js';

type Added<Type, Base> = Exclude<keyof Type, keyof Base>;
type OptionalKeys<Type> = { [Key in keyof Type]-?: object extends Pick<Type, Key> ? Key : never }[keyof Type];

const SECTIONS = {
  Job: exactly<keyof core.Job>()(
    'id queue name payload priority attempt maxAttempts enqueuedAtMs timeoutMs headers group schedule',
  ),
  JobContext: exactly<keyof core.JobContext>()('signal attempt token worker flow progress log extend'),
  FlowContext: exactly<Added<core.FlowContext, core.JobContext>>()('dependencies eachDependency batch'),
  StepContext: exactly<Added<core.StepContext, core.FlowContext>>()('step defer'),
  Step: exactly<keyof core.Step>()('run transaction sleep receive spawn'),
  "The argument of a step's callback": exactly<KeysOf<core.StepRun | core.StepTransaction>>()(
    'key signal cursor checkpoint record',
  ),
  'In a chunk': exactly<keyof core.ChunkContext>()('signal worker progress log extend of'),
  DependencyOutcome: exactly<KeysOf<DependencyOutcome>>()('jobId state result resultLost error'),
};

const OPTIONAL = {
  Job: exactly<OptionalKeys<core.Job>>()('timeoutMs headers group schedule'),
  JobContext: exactly<OptionalKeys<core.JobContext>>()('flow'),
};

/** The page shows a method with its parameters. */
const withoutParameters = (member: string): string => member.replace(/\(.*/, '');

describe('docs/reference/handlers.md', () => {
  it.each(Object.entries(SECTIONS))('lists exactly the members under "%s"', (heading, members) => {
    expect(new Set([...rowsOf('handlers', heading).keys()].map(withoutParameters))).toEqual(new Set(members));
  });

  it.each(Object.entries(OPTIONAL))('says which members of %s can be absent', (heading, optional) => {
    const documented = [...rowsOf('handlers', heading)].filter(([, cells]) => cells.at(-1) !== 'Never');
    expect(new Set(documented.map(([member]) => member))).toEqual(new Set(optional));
  });
});
