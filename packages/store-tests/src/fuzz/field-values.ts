import type { SeededRandom } from '@holdfast/testing';
import { BAD_ESCAPES, forged, HOSTILE_JSON, HOSTILE_NUMBERS, hostileText } from './hostile-values.js';

/** The subset of JSON Schema that the OpenAPI document uses. */
export interface Schema {
  readonly type?: string;
  readonly const?: string;
  readonly enum?: readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
}

/** Valid values by field name. */
export type Known = Map<string, readonly string[]>;

/** Kept low, so that most requests have only one hostile field and it gets through to the store. */
const HOSTILE = 0.25;
const WRONG_TYPE = 0.04;
const STRANGE_KEYS = ['__proto__', 'constructor', 'prototype', 'actor', '', '\0', '\ud800', 'queue[a]', 'queue'];

/** Generates values for a schema: mostly valid, sometimes hostile. */
export class FieldValues {
  readonly #random: SeededRandom;
  readonly #known: Known;

  constructor(random: SeededRandom, known: Known) {
    this.#random = random;
    this.#known = known;
  }

  json(schema: Schema, field: string): string {
    const random = this.#random;
    if (random.chance(WRONG_TYPE)) return random.pick(random.pick([HOSTILE_JSON, HOSTILE_NUMBERS, ['"1"']]));
    if (schema.anyOf !== undefined) return this.json(random.pick(schema.anyOf), field);
    if (schema.type === 'object') return this.#object(schema);
    if (schema.type === 'integer') return this.#number(schema);
    if (schema.items === undefined) return JSON.stringify(this.#text(schema, field));
    const { items } = schema;
    return `[${Array.from({ length: 1 + random.below(3) }, () => this.json(items, 'id'))}]`;
  }

  /** Generates a URL-encoded value for a path or query string. */
  escaped(schema: Schema, field: string): string {
    const text = encodeURIComponent(this.#text(schema, field).toWellFormed());
    return this.#random.chance(WRONG_TYPE) ? `${text}${this.#random.pick(BAD_ESCAPES)}` : text;
  }

  /** Picks the required fields, a few optional ones, and occasionally an unknown or duplicate one. */
  fields({ properties = {}, required = [] }: Schema): (readonly [string, Schema])[] {
    const all = Object.entries(properties);
    const share = Math.min(0.5, 2 / all.length);
    const fields = all.filter(([name]) => this.#random.chance(required.includes(name) ? 1 - WRONG_TYPE : share));
    return this.#random.chance(WRONG_TYPE)
      ? [...fields, [this.#random.pick(STRANGE_KEYS), { type: 'object' }]]
      : fields;
  }

  #object(schema: Schema): string {
    return `{${this.fields(schema).map(([name, field]) => `${JSON.stringify(name)}:${this.json(field, name)}`)}}`;
  }

  #number({ minimum = 1, maximum = 2 }: Schema): string {
    if (this.#random.chance(HOSTILE)) return this.#random.pick(HOSTILE_NUMBERS);
    return String(this.#random.pick([minimum, maximum, maximum, maximum + 1, minimum + this.#random.below(maximum)]));
  }

  #text(schema: Schema, field: string): string {
    const random = this.#random;
    // The only schemas with a pattern are numbers in query strings.
    if (schema.pattern !== undefined) return this.#number({});
    const choices = schema.const === undefined ? schema.enum : [schema.const];
    const right = random.pick(choices ?? this.#known.get(field) ?? ['some', 'other']);
    if (!random.chance(choices === undefined ? HOSTILE : WRONG_TYPE)) return right;
    if (field === 'planId' && this.#known.has(field)) return this.#forgedPlan(right);
    const isGiven = ['id', 'cursor', 'operation'].includes(field);
    return isGiven && random.chance(0.7) ? forged(right, random) : hostileText(random);
  }

  /** Plan ids are unsigned JSON, so a client can modify them. */
  #forgedPlan(planId: string): string {
    const random = this.#random;
    const plan = JSON.parse(Buffer.from(planId, 'base64url').toString());
    const text = hostileText(random);
    const forgeries = [
      { asOf: forged(plan.asOf, random) },
      { asOf: random.chance(0.5) ? text : forged(plan.asOf, random), planned: 1 },
      { [random.pick(['planned', 'expiresAtMs'])]: Number(random.pick(HOSTILE_NUMBERS)) },
      { target: { ...plan.target, act: random.pick([{ kind: 'remove' }, { kind: 'transfer', queue: text }]) } },
      { target: { ...plan.target, selection: { ids: [text] } } },
      { target: { ...plan.target, selection: { filter: { [random.pick(['queue', 'name', 'errorText'])]: text } } } },
    ];
    const encoded = Buffer.from(JSON.stringify({ ...plan, ...random.pick(forgeries) })).toString('base64url');
    return random.chance(0.1) ? forged(encoded, random) : encoded;
  }
}
