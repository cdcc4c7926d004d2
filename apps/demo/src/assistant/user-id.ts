import { hash } from 'node:crypto';
import { type IncomingMessage } from 'node:http';
import { createParamDecorator, UnauthorizedException } from '@nestjs/common';

/**
 * The shop has no accounts, so each browser tab makes up a secret token. The id is its hash, which keeps the token out
 * of payloads. In your application, use the user whom your guard has authenticated.
 */
export const UserId = createParamDecorator((_data, context): string => {
  const { authorization = '' } = context.switchToHttp().getRequest<IncomingMessage>().headers;
  if (!/^Bearer \S+$/.test(authorization))
    throw new UnauthorizedException('Send the header "Authorization: Bearer TOKEN", with a token of your choice.');
  return hash('sha256', authorization, 'base64url');
});
