import { Type } from 'class-transformer';
import { IsInt, IsString, Min, ValidateNested } from 'class-validator';
import { describe, expect, it } from 'vitest';
import { classSchema } from './class-schema.js';

class Line {
  @IsString()
  product!: string;

  @IsInt()
  @Min(1)
  count!: number;
}

class Order {
  @IsString()
  id!: string;

  @ValidateNested({ each: true })
  @Type(() => Line)
  lines!: Line[];

  get pieces(): number {
    return this.lines.reduce((sum, { count }) => sum + count, 0);
  }
}

function validate(value: unknown, options?: Parameters<typeof classSchema>[1]) {
  return classSchema(Order, options)['~standard'].validate(value);
}

describe('classSchema', () => {
  it('creates class instances, including nested ones', async () => {
    const result = await validate({ id: 'o-1', lines: [{ product: 'tea', count: 2 }] });
    expect(result).toEqual({ value: expect.any(Order) });
    const order = 'value' in result ? result.value : expect.unreachable();
    expect(order.pieces).toBe(2);
    expect(order.lines[0]).toBeInstanceOf(Line);
  });

  it('keeps the built-in values that richCodec restores', async () => {
    const day = Temporal.PlainDate.from('2027-01-31');
    const values = [day, new URL('https://example.org'), /a/g, new Uint8Array([1, 2]), new ArrayBuffer(2)];
    const result = await validate({ id: 'o-1', lines: [{ product: 'tea', count: 2, values }], day });
    expect(result).toMatchObject({ value: expect.any(Order) });
    expect(result.value.day).toBe(day);
    for (const [index, value] of values.entries()) {
      expect(result.value.lines[0].values[index]).toBe(value);
      expect(Object.hasOwn(value, 'constructor')).toBe(false);
    }
  });

  it('keeps the values of a map', async () => {
    const entries = [
      ['tea', 2],
      [7, { at: new Date(0) }],
      ['constructor', 1],
    ];
    const stock = new Map(entries);
    const { value } = await validate({ id: 'o-1', lines: [], stock });
    expect([[...value.stock], [...stock]]).toEqual([entries, entries]);
  });

  it('reports the path of every issue', async () => {
    const { issues } = await validate({ id: 7, lines: [{ product: 'tea', count: 0 }] });
    expect(issues).toMatchObject([
      { path: ['id'], message: 'id must be a string' },
      { path: ['lines', 0, 'count'], message: 'count must not be less than 1' },
    ]);
  });

  it.each([null, 'text', 7, [], undefined])('rejects %j, which is not an object', async (value) => {
    expect((await validate(value)).issues).toMatchObject([{ message: 'must be an object matching Order' }]);
  });

  it('strips or rejects undeclared properties if configured to', async () => {
    const value = { id: 'o-1', lines: [], extra: 1 };
    expect(await validate(value, { whitelist: true })).toEqual({ value: { id: 'o-1', lines: [] } });
    const { issues } = await validate(value, { whitelist: true, forbidNonWhitelisted: true });
    expect(issues).toMatchObject([{ path: ['extra'] }]);
  });
});
