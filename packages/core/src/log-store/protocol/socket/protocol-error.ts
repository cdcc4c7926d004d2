/** The other end of a socket broke the protocol. The connection cannot continue. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}
