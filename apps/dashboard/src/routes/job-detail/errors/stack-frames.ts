interface Frame {
  /** Empty for an anonymous function. */
  readonly called: string;
  /** The last two parts of the path, and the line. */
  readonly place: string;
  /** The place as the stack has it. */
  readonly source: string;
  readonly isOwn: boolean;
}

/** The frames of an error, or of one of its causes. */
export interface StackSection {
  /** The class and message of a cause. Absent for the error itself. */
  readonly cause?: string;
  readonly frames: Frame[];
}

export interface ParsedStack {
  readonly sections: readonly StackSection[];
  /** The other lines that follow frames, such as those that a library appends. */
  readonly notes: readonly string[];
}

const CAUSE = 'caused by ';
const FRAME = /^\s+at (?:async )?(.+)$/;
/** A path can have parentheses, so the function's name ends at the first one. */
const CALL = /^(.*?) \((.*)\)$/;
const POSITION = /(:\d+)(?::\d+)?$/;
/** The second line is Holdfast when it is linked from a checkout, as in the demo, instead of being installed. */
const LIBRARY = [
  /(?:^|[\\/])node_modules[\\/]|^(?:node|bun|ext):|^internal[\\/]/,
  /[\\/]packages[\\/](?:core|nestjs)[\\/]dist[\\/](?:cjs[\\/])?chunks[\\/]/,
];

/** Parses a V8 stack, with the causes that Holdfast appends. The lines before the first frame are the message. */
export function parseStack(stack: string): ParsedStack {
  let section: StackSection = { frames: [] };
  const sections = [section];
  const notes: string[] = [];
  for (const line of stack.split(/\r?\n/)) {
    const frame = FRAME.exec(line)?.[1];
    if (frame !== undefined) section.frames.push(parseFrame(frame));
    else if (line.startsWith(CAUSE)) {
      section = { cause: line.slice(CAUSE.length), frames: [] };
      sections.push(section);
    } else if (line.trim() !== '' && (section.frames.length > 0 || section.cause !== undefined)) notes.push(line);
  }
  return { sections, notes };
}

function parseFrame(text: string): Frame {
  const [, called = '', source = text] = CALL.exec(text) ?? [];
  const line = POSITION.exec(source)?.[1];
  const path = source.replace(POSITION, '').replace(/\?.*/, '');
  return {
    called,
    place: `${path.split(/[\\/]/).slice(-2).join('/')}${line ?? ''}`,
    source,
    // A built-in function, such as `Array.map (<anonymous>)`, has no line.
    isOwn: line !== undefined && !LIBRARY.some((pattern) => pattern.test(path)),
  };
}
