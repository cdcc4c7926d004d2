// Shortens the declared type of an option to what a user needs in order to write its value. It works on the syntax,
// because the compiler's own text for a type has lost the names of aliases and the order of unions.
import ts from 'typescript';
import { code } from './markdown.mjs';

/** These change nothing about what a user may write, beyond what a table's column "Default" says. */
const WRAPPERS = ['Readonly', 'Partial', 'NonNullable'];

export class OptionTypes {
  #checker;
  #links;

  /**
   * @param {ts.TypeChecker} checker
   * @param {ReadonlyMap<string, string>} links The address of each type's table, by the name of the type.
   */
  constructor(checker, links) {
    this.#checker = checker;
    this.#links = links;
  }

  /**
   * Lists the alternatives of an option's type. One that mentions a type with a table is a link to that table.
   *
   * @param {readonly ts.Declaration[]} declarations An option has several if it is in several members of a union.
   */
  cellOf(declarations) {
    const alternatives = [...new Set(declarations.flatMap((declaration) => this.#ofMember(declaration)))].map(
      (text) => {
        const name = text.match(/\w+/g)?.find((word) => this.#links.has(word));
        return name === undefined ? code(text) : `[${code(text)}](${this.#links.get(name)})`;
      },
    );
    return new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(alternatives);
  }

  /** @param {ts.Declaration} member */
  #ofMember(member) {
    if (ts.isMethodSignature(member)) return [this.#signatureOf(member)];
    return ts.isPropertySignature(member) ? this.#alternativesOf(member.type) : [];
  }

  /**
   * @param {ts.TypeNode | undefined} node
   * @returns {string[]} the members of a union, or else one text
   */
  #alternativesOf(node) {
    if (node === undefined || node.kind === ts.SyntaxKind.UndefinedKeyword) return [];
    if (ts.isUnionTypeNode(node)) return node.types.flatMap((member) => this.#alternativesOf(member));
    if (ts.isIntersectionTypeNode(node)) return [node.types.map((part) => this.#textOf(part)).join(' & ')];
    if (ts.isParenthesizedTypeNode(node)) return this.#alternativesOf(node.type);
    if (ts.isTypeOperatorNode(node) && node.operator === ts.SyntaxKind.ReadonlyKeyword) {
      return this.#alternativesOf(node.type);
    }
    if (ts.isArrayTypeNode(node)) return [this.#arrayOf(node.elementType)];
    if (ts.isMappedTypeNode(node)) return [`Record<string, ${this.#textOf(node.type)}>`];
    if (ts.isFunctionTypeNode(node)) return [this.#signatureOf(node)];
    if (ts.isTypeLiteralNode(node)) return [`{ ${node.members.map(memberName).join(', ')} }`];
    if (ts.isTypeReferenceNode(node)) return this.#ofReference(node);
    if (ts.isIndexedAccessTypeNode(node) && ts.isLiteralTypeNode(node.indexType)) {
      const name = node.indexType.getText().slice(1, -1);
      const member = this.#checker.getTypeFromTypeNode(node.objectType).getProperty(name)?.valueDeclaration;
      if (member !== undefined) return this.#ofMember(member);
    }
    return [node.getText()];
  }

  /**
   * Replaces the project's aliases with their definitions, unless they have a table.
   *
   * @param {ts.TypeReferenceNode} node
   * @returns {string[]}
   */
  #ofReference(node) {
    const name = node.typeName.getText();
    const [first, second] = node.typeArguments ?? [];
    if (this.#links.has(name)) return [name];
    if (WRAPPERS.includes(name)) return this.#alternativesOf(first);
    if (name === 'Array') return [this.#arrayOf(first)];
    if (name === 'Exclude') {
      const excluded = this.#alternativesOf(second);
      return this.#alternativesOf(first).filter((text) => !excluded.includes(text));
    }
    const declaration = this.#declarationOf(node);
    if (declaration && ts.isTypeParameterDeclaration(declaration) && declaration.constraint) {
      return this.#alternativesOf(declaration.constraint);
    }
    if (declaration && ts.isTypeAliasDeclaration(declaration) && !declaration.getSourceFile().isDeclarationFile) {
      // A feature asks only for the methods that it calls, but users pass a whole store.
      return /Pick<\s*JobStore\b/.test(declaration.getText()) ? ['JobStore'] : this.#alternativesOf(declaration.type);
    }
    const given = node.typeArguments ?? [];
    if (given.length === 0 || given.some((each) => this.#isInferred(each))) return [name];
    return [`${name}<${given.map((each) => this.#textOf(each)).join(', ')}>`];
  }

  /**
   * Whether a type is `any` or depends on a type parameter, and so says nothing outside its declaration.
   *
   * @param {ts.TypeNode} node
   */
  #isInferred(node) {
    return (this.#checker.getTypeFromTypeNode(node).flags & (ts.TypeFlags.TypeVariable | ts.TypeFlags.Any)) !== 0;
  }

  /** @param {ts.TypeReferenceNode} node */
  #declarationOf(node) {
    const symbol = this.#checker.getSymbolAtLocation(node.typeName);
    const isImport = symbol !== undefined && symbol.flags & ts.SymbolFlags.Alias;
    return (isImport ? this.#checker.getAliasedSymbol(symbol) : symbol)?.declarations?.[0];
  }

  /**
   * Gives the type of a parameter only if there is just one, and its type has a name.
   *
   * @param {ts.SignatureDeclarationBase} signature
   */
  #signatureOf({ parameters, type: result }) {
    const texts = parameters.map(({ dotDotDotToken, name, questionToken, type }) => {
      const text = `${dotDotDotToken ? '...' : ''}${name.getText()}${questionToken ? '?' : ''}`;
      return parameters.length === 1 && type && ts.isTypeReferenceNode(type) ? `${text}: ${type.getText()}` : text;
    });
    const isGeneric = result && ts.isUnionTypeNode(result) && result.types.some((each) => this.#isInferred(each));
    // A function that may be asynchronous repeats its result inside `Promise`.
    const returned = isGeneric ? 'unknown' : result?.getText().replace(/^(.+) \| Promise<\1>$/, '$1');
    return `(${texts.join(', ')}) => ${returned}`;
  }

  /** @param {ts.TypeNode | undefined} element */
  #arrayOf(element) {
    const text = this.#textOf(element);
    return text.includes(' ') ? `(${text})[]` : `${text}[]`;
  }

  /** @param {ts.TypeNode | undefined} node */
  #textOf(node) {
    return this.#alternativesOf(node).join(' | ');
  }
}

/** @param {ts.TypeElement} member */
function memberName(member) {
  return `${member.name?.getText()}${member.questionToken ? '?' : ''}${ts.isMethodSignature(member) ? '()' : ''}`;
}
