import type { StreamUpdate as ClientUpdate } from '@holdfast/client';
import type { StreamUpdate } from '@holdfast/core';
import { expectTypeOf, it } from 'vitest';

it("the client's copy of StreamUpdate equals the server's", () => {
  expectTypeOf<ClientUpdate<string, number>>().toEqualTypeOf<StreamUpdate<string, number>>();
  expectTypeOf<ClientUpdate>().toEqualTypeOf<StreamUpdate>();
});
