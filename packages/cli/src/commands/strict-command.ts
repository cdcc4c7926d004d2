import { Command, type ParseOptionsResult } from '@commander-js/extra-typings';
import { UsageError } from './values.js';

export function isHelpFlag(word: string): boolean {
  return word === '--help' || word === '-h';
}

/** A command that rejects the mistakes which an unset shell variable causes, and which commander would accept. */
export class StrictCommand extends Command {
  constructor(name?: string) {
    super(name);
    this.hook('preAction', () => this.#rejectEmptyArguments());
  }

  override parseOptions(words: string[]): ParseOptionsResult {
    this.#rejectFlagsAsValues(words);
    const { operands, unknown } = super.parseOptions(words);
    const unknownFlag = beforeTerminator(unknown).find((word) => isFlag(word) && !isHelpFlag(word));
    return { operands, unknown: unknownFlag === undefined ? unknown : [withoutValue(unknownFlag)] };
  }

  /** Otherwise, `cancel --reason $UNSET --dry-run` would cancel jobs with the reason "--dry-run". */
  #rejectFlagsAsValues(words: readonly string[]): void {
    for (const [index, word] of beforeTerminator(words).entries()) {
      const option = this.options.find(({ long, short }) => word === long || word === short);
      if (option?.required && isFlag(words[index + 1] ?? '')) {
        throw new UsageError(`${word} needs a value. If the value starts with a dash, write ${option.long}=<value>.`);
      }
    }
  }

  #rejectEmptyArguments(): void {
    for (const [index, argument] of this.registeredArguments.entries()) {
      if (argument.variadic && this.args.slice(index).some((word) => word.trim() === '')) {
        throw new UsageError(`The ${argument.name()} contains an empty argument.`);
      }
      if (this.args[index] === '') throw new UsageError(`<${argument.name()}> is missing.`);
    }
  }
}

function isFlag(word: string): boolean {
  return word.startsWith('-') && word !== '-';
}

function beforeTerminator(words: readonly string[]): readonly string[] {
  return words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
}

/** Commander prints an unknown flag in full, and it may be `--password=secret` or `-psecret`. */
function withoutValue(flag: string): string {
  return flag.replace(/^(--[^=]*=|-[^-]).+/s, '$1…');
}
