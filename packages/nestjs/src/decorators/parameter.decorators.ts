import { type JobContext as Context, type Job } from '@holdfast/core';
import { Body, createParamDecorator, type PipeTransform, type Type } from '@nestjs/common';
import { jobArguments } from '../processor/job-arguments.js';

type Pipe = PipeTransform | Type<PipeTransform>;

/**
 * Injects the job's payload, or one of its properties, into a handler parameter. Pipes see it as a request body, so
 * `ValidationPipe` validates it if the parameter's type is a class.
 */
export function Payload(...pipes: Pipe[]): ParameterDecorator;
export function Payload(property: string, ...pipes: Pipe[]): ParameterDecorator;
export function Payload(first?: string | Pipe, ...pipes: Pipe[]): ParameterDecorator {
  if (typeof first === 'string') return Body(first, ...pipes);
  return first === undefined ? Body(...pipes) : Body(first, ...pipes);
}

/** Injects the `Job` into a handler parameter. A handler without parameter decorators gets it as its first argument. */
export const CurrentJob = createParamDecorator((_, host): Job | undefined => jobArguments(host)?.job);

/**
 * Injects the `JobContext`. A handler without parameter decorators gets it as its second argument.
 * @example
 * ```ts
 * send(@Payload() mail: MailDto, @JobContext() context: JobContext) {}
 * ```
 */
export const JobContext = createParamDecorator((_, host): Context | undefined => jobArguments(host)?.context);
export type JobContext = Context;
