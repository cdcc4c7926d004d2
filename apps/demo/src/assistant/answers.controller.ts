import { type ServerResponse } from 'node:http';
import { InjectQueue, Queue, sendStream } from '@holdfast/nestjs';
import { Body, Controller, Delete, Get, HttpCode, NotFoundException, Param, Post, Res } from '@nestjs/common';
import { ValidationPipe } from '../http/validation.pipe.js';
import { ANSWERS, type AnswerJobs, type QuestionForm, questionForm } from './question.js';
import { UserId } from './user-id.js';

/** The three routes that `createChat` calls. */
@Controller('answers')
export class AnswersController {
  constructor(@InjectQueue(ANSWERS.queue) private readonly answers: Queue<AnswerJobs>) {}

  @Post()
  ask(@UserId() userId: string, @Body(new ValidationPipe(questionForm)) form: QuestionForm) {
    return this.answers.enqueue(ANSWERS.job, { ...form, userId });
  }

  @Get(':id/stream')
  async follow(@UserId() userId: string, @Param('id') id: string, @Res() response: ServerResponse): Promise<void> {
    await this.#checkOwner(id, userId);
    sendStream(response, this.answers, id);
  }

  @Delete(':id')
  @HttpCode(204)
  async stop(@UserId() userId: string, @Param('id') id: string): Promise<void> {
    await this.#checkOwner(id, userId);
    await this.answers.cancel([id]);
  }

  /** Job ids can be guessed, so another user's job gets the same response as an unknown one. */
  async #checkOwner(id: string, userId: string): Promise<void> {
    const job = await this.answers.job(id);
    if (job?.payload.userId !== userId) throw new NotFoundException('You have no answer with this id.');
  }
}
