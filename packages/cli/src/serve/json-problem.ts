import { printParseErrorCode, visit } from 'jsonc-parser';

const CAUSES: Readonly<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  InvalidSymbol: 'unexpected text or an invisible character; names and strings need straight double quotes',
  InvalidNumberFormat: 'the number is invalid',
  PropertyNameExpected: 'expected a name in double quotes; a trailing comma is not allowed',
  ValueExpected: 'expected a value; a trailing comma is not allowed',
  ColonExpected: 'expected a colon',
  CommaExpected: 'expected a comma',
  CloseBraceExpected: 'expected }',
  CloseBracketExpected: 'expected ]',
  EndOfFileExpected: 'expected the end of the file',
  InvalidCommentToken: 'comments are not allowed',
  UnexpectedEndOfComment: 'comments are not allowed',
  UnexpectedEndOfString: 'the string lacks its closing quote, or contains a line break',
  UnexpectedEndOfNumber: 'the number is incomplete',
  InvalidUnicode: 'a backslash in a string must be written twice',
  InvalidEscapeCharacter: 'a backslash in a string must be written twice',
  InvalidCharacter: 'the string contains a tab or another control character',
  '<unknown ParseErrorCode>': 'the syntax is invalid',
};

/** Describes the first syntax error in a text. Unlike `JSON.parse`, it gives the position and never quotes the text. */
export function jsonProblem(text: string): string | undefined {
  let problem: string | undefined;
  visit(
    text,
    {
      onError(code, _offset, _length, line, column) {
        problem ??= `line ${line + 1}, column ${column + 1}: ${CAUSES[printParseErrorCode(code)]}`;
      },
    },
    { disallowComments: true },
  );
  return problem;
}
