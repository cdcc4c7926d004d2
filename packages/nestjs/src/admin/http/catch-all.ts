import { Controller, type Type, VERSION_NEUTRAL } from '@nestjs/common';

/**
 * Routes the path `below` and everything under it to a controller. Express and Fastify use different wildcards, and the
 * framework is only known at startup: after modules are declared and before routes are mapped.
 */
export function placeCatchAll(controller: Type, below: string, framework: string): void {
  const everything = framework === 'fastify' ? '*' : '*path';
  Controller({ path: [below, `${below}/${everything}`], version: VERSION_NEUTRAL })(controller);
}
