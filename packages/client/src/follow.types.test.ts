import { expectTypeOf, it } from 'vitest';
import { type FollowOptions, type FollowUpdate, follow } from './index.js';

it('follow has the types of the values and the progress', () => {
  expectTypeOf(follow<string, number>).returns.toExtend<AsyncIterable<FollowUpdate<string, number>>>();
  expectTypeOf<FollowUpdate<string>['all']>().toEqualTypeOf<readonly string[]>();
  expectTypeOf<FollowUpdate<string, number>['progress']>().toEqualTypeOf<number | undefined>();
});

it('headers can come from an asynchronous function', () => {
  expectTypeOf<{ headers: () => Promise<{ authorization: string }> }>().toExtend<FollowOptions>();
});
