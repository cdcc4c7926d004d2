/**
 * Returns a function that takes the next bytes of a response of server-sent events, and returns the data of the events
 * that they complete. It scans each byte once, however many chunks an event has.
 */
export function eventParser(): (bytes: Uint8Array) => string[] {
  const decoder = new TextDecoder();
  let line = '';
  let data: string[] = [];
  let isAfterCr = false;
  return (bytes) => {
    const text = decoder.decode(bytes, { stream: true });
    const [first, ...others] = text.slice(isAfterCr && text[0] === '\n' ? 1 : 0).split(/\r\n?|\n/);
    if (text) isAfterCr = text.endsWith('\r');
    const events: string[] = [];
    line += first;
    for (const next of others) {
      if (line.startsWith('data:')) data.push(line.slice(5));
      if (line === '' && data.length > 0) {
        events.push(data.join('\n'));
        data = [];
      }
      line = next;
    }
    return events;
  };
}
