import { Body, Controller, Get, HttpCode, Post } from '@nestjs/common';
import { z } from 'zod';
import { ValidationPipe } from '../http/validation.pipe.js';
import { Receiver, type ReceiverReport } from './receiver.js';

const breakForm = z
  .object({
    response: z.enum(['error', 'hang', 'gone', 'busy'], 'must be "error", "hang", "gone" or "busy"').optional(),
  })
  .optional();

/** Lets the user fix or break the webhook receiver. */
@Controller('receiver')
export class ReceiverController {
  constructor(private readonly receiver: Receiver) {}

  @Get()
  report(): ReceiverReport {
    return this.receiver.report();
  }

  /** Makes every request succeed. */
  @Post('fix')
  @HttpCode(200)
  fix(): ReceiverReport {
    this.receiver.setMode('healthy');
    return this.receiver.report();
  }

  /** Makes requests fail at random, or always in the way that `response` names. */
  @Post('break')
  @HttpCode(200)
  break(@Body(new ValidationPipe(breakForm)) form: z.infer<typeof breakForm>): ReceiverReport {
    this.receiver.setMode(form?.response ?? 'flaky');
    return this.receiver.report();
  }
}
