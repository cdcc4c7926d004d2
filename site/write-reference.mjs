// Writes the manual's reference tables from the source. See "The manual" in CONTRIBUTING.md.
//   node site/write-reference.mjs [--check] [PAGE...]
// A line `<!-- generated: KIND ARGUMENT... -->` in a page precedes each table. `TABLES` has the kinds.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import ts from 'typescript';
import { code, markersIn, pathFrom, ROOT, tableOf } from './reference-tables/markdown.mjs';
import { OptionTypes } from './reference-tables/option-types.mjs';

/** @typedef {import('./reference-tables/markdown.mjs').Row} Row */

const PACKAGES = join(ROOT, 'packages');
/** A duration with its unit, or a point in time. */
const TIME = /\d[\d,]* (?:ms|s|min|h|days?|years?)\b|\byear \d+|\b(?:date|time)\b/g;

const { values, positionals } = parseArgs({ options: { check: { type: 'boolean' } }, allowPositionals: true });
const manual = pagesIn(join(ROOT, 'docs'));
const pages = positionals.length > 0 ? positionals.map((page) => resolve(page)) : manual;
const program = programOf(pages);
const checker = program.getTypeChecker();
/** @type {Set<string>} */
const problems = new Set();
const typeTables = typeTablesIn([...new Set([...manual, ...pages])]);

/**
 * A FILE is a path under `packages`. The last three kinds read the built packages.
 *
 * @type {Record<string, (words: string[], page: string) => Row[] | Promise<Row[]>>}
 */
const TABLES = {
  /** `options FILE TYPE...` lists the properties of the types, required ones first, except those of a `-TYPE`. */
  options: (words, page) => {
    const links = new Map(typeTables.map((table) => [table.name, pathFrom(page, table.page) + table.anchor]));
    const types = new OptionTypes(checker, links);
    return propertiesOf(words)
      .sort((a, b) => Number(b.isRequired) - Number(a.isRequired))
      .map((property) => optionRow(property, types));
  },
  /** `members FILE TYPE...` does the same for an object that users receive. */
  members: (words) => propertiesOf(words).map(memberRow),
  /** `events FILE TYPE` lists an interface that maps event names to their fields. */
  events: (words) =>
    propertiesOf(words).map(({ symbol, type }) => ({
      Event: code(symbol.name),
      Fields: fieldsOf(type),
      Meaning: summaryOf(symbol),
    })),
  /** `kinds FILE TYPE` lists a union of strings, or of objects with a `kind`. */
  kinds: ([file = '', name = '']) => {
    const union = symbolOf(file, name).declarations?.find(ts.isTypeAliasDeclaration)?.type;
    if (union === undefined || !ts.isUnionTypeNode(union)) throw new Error(`${name} in ${file} must be a union.`);
    return union.types.map(kindRow);
  },
  /** `errors FILE...` lists the error classes that the files export. */
  errors: (files) => {
    const symbols = new Set(files.flatMap((file) => checker.getExportsOfModule(moduleOf(file)).map(unaliased)));
    const isError = (/** @type {ts.Symbol} */ symbol) => checker.getDeclaredTypeOfSymbol(symbol).getProperty('stack');
    return [...symbols]
      .filter((symbol) => symbol.flags & ts.SymbolFlags.Class && symbol.name !== 'HoldfastError' && isError(symbol))
      .map((symbol) => ({ Code: errorCodesOf(symbol), Class: code(symbol.name), Meaning: summaryOf(symbol) }))
      .sort((a, b) => (a.Code + a.Class < b.Code + b.Class ? -1 : 1));
  },
  metrics: async () => {
    /** @type {{ METRICS: { name: string, type: string, labels: string[], help: string }[] }} */
    const { METRICS } = await built('nestjs/dist/telemetry/metrics.js');
    return METRICS.map(({ name, type, labels, help }) => ({
      Metric: code(name),
      Type: type,
      Labels: labels.map(code).join(', '),
      Meaning: help,
    }));
  },
  routes: async () => {
    /** @type {{ API_ROUTES: { method: string, path: string, role: string, summary: string }[] }} */
    const { API_ROUTES } = await built('nestjs/dist/admin/open-api/api-routes.js');
    return API_ROUTES.map(({ method, path, role, summary }) => ({
      Route: code(`${method.toUpperCase()} ${path.replace(/:(\w+)/g, '{$1}')}`),
      Role: role,
      Purpose: summary,
    }));
  },
  commands: async () => {
    /** @type {{ createProgram(runner: object): { commands: Record<'name' | 'usage' | 'summary', () => string>[] } }} */
    const { createProgram } = await built('cli/dist/commands/program.js');
    return createProgram({}).commands.map((command) => ({
      Command: code(command.usage().replace('[options]', command.name())),
      Purpose: command.summary(),
    }));
  },
};

for (const page of pages) {
  const text = readFileSync(page, 'utf8');
  let updated = text;
  for (const { text: old, marker, kind, words } of markersIn(page)) {
    const rows = await TABLES[kind]?.(words, page);
    if (!rows?.length) throw new Error(`"${marker}" in ${page} has no rows. Check its kind and its arguments.`);
    updated = updated.replace(old, () => `<!-- generated: ${marker} -->\n\n${tableOf(rows, page)}`);
  }
  if (updated === text) continue;
  if (values.check) problems.add(`${relative(ROOT, page)} is out of date. Run \`npm run reference\`.`);
  else writeFileSync(page, updated);
}
for (const problem of problems) console.error(problem);
process.exitCode = problems.size === 0 ? 0 : 1;

/** @param {string} folder */
function pagesIn(folder) {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return paths.filter((path) => path.endsWith('.md')).map((path) => join(folder, path));
}

/**
 * Returns where each type has its table. The other words of a marker are files and `-TYPE`s.
 *
 * @param {readonly string[]} pages
 */
function typeTablesIn(pages) {
  return pages.flatMap((page) =>
    markersIn(page).flatMap(({ words, anchor }) =>
      words.filter((word) => /^\w+$/.test(word)).map((name) => ({ name, page, anchor })),
    ),
  );
}

/**
 * Loads the files that the pages name. Imports of other packages lead to their source instead of their build.
 *
 * @param {readonly string[]} pages
 */
function programOf(pages) {
  const files = pages.flatMap(markersIn).flatMap(({ words }) => words.filter((word) => word.endsWith('.ts')));
  const paths = readdirSync(PACKAGES).flatMap((name) => {
    const source = join(PACKAGES, name, 'src');
    return [
      [`@holdfast/${name}`, [join(source, 'index.ts')]],
      [`@holdfast/${name}/*`, [join(source, '*.ts'), join(source, '*', 'index.ts')]],
    ];
  });
  const options = { module: ts.ModuleKind.NodeNext, strict: true, types: [], paths: Object.fromEntries(paths) };
  return ts.createProgram({ rootNames: files.map((file) => resolve(PACKAGES, file)), options });
}

/** @param {string} file */
function built(file) {
  return import(pathToFileURL(resolve(PACKAGES, file)).href);
}

/** @param {string} file */
function moduleOf(file) {
  const source = program.getSourceFile(resolve(PACKAGES, file));
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`packages/${file} is not a module. Correct the page's marker.`);
  return module;
}

/** @param {ts.Symbol} symbol */
function unaliased(symbol) {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

/**
 * @param {string} file
 * @param {string} name A type that the file exports, declares or imports.
 */
function symbolOf(file, name) {
  const module = moduleOf(file);
  const symbol =
    checker.tryGetMemberInModuleExports(name, module) ??
    checker.resolveName(name, module.valueDeclaration, ts.SymbolFlags.Type, true);
  if (symbol === undefined) throw new Error(`packages/${file} has no type ${name}. Correct the page's marker.`);
  return unaliased(symbol);
}

/**
 * @typedef {{ symbol: ts.Symbol, type: ts.Type, isRequired: boolean, inVariants: (ts.Symbol | undefined)[] }} Property
 *
 * @param {readonly string[]} words Files, each followed by names of its types.
 * @returns {Property[]} the properties, including those of only some members of a union
 */
function propertiesOf(words) {
  /** @type {Map<string, Property>} */
  const properties = new Map();
  let file = '';
  for (const name of words) {
    if (name.endsWith('.ts')) {
      file = name;
      continue;
    }
    const declared = checker.getDeclaredTypeOfSymbol(symbolOf(file, name.replace(/^-/, '')));
    const variants = declared.isUnion() ? declared.types : [declared];
    for (const symbol of variants.flatMap((variant) => checker.getPropertiesOfType(variant)).sort(bySourceOrder)) {
      const type = checker.getNonNullableType(checker.getTypeOfSymbol(symbol));
      const inVariants = variants.map((variant) => variant.getProperty(symbol.name));
      const property = { symbol, type, isRequired: inVariants.every(isPresent), inVariants };
      if (name.startsWith('-')) properties.delete(symbol.name);
      else if (type.flags & ts.TypeFlags.Never || isFromLibrary(symbol)) continue;
      else if (!properties.has(symbol.name)) properties.set(symbol.name, property);
    }
  }
  return [...properties.values()];
}

/**
 * The compiler's own order depends on which types it has seen before.
 *
 * @param {ts.Symbol} a
 * @param {ts.Symbol} b
 */
function bySourceOrder(a, b) {
  const [first, second] = [declarationOf(a), declarationOf(b)];
  return first.getSourceFile().fileName.localeCompare(second.getSourceFile().fileName, 'en') || first.pos - second.pos;
}

/**
 * Another project documents its own options.
 *
 * @param {ts.Symbol} symbol
 */
function isFromLibrary(symbol) {
  return program.isSourceFileFromExternalLibrary(declarationOf(symbol).getSourceFile());
}

/** @param {ts.Symbol | undefined} symbol */
function isPresent(symbol) {
  return symbol !== undefined && !(symbol.flags & ts.SymbolFlags.Optional);
}

/**
 * @param {Property} property
 * @param {OptionTypes} types
 */
function optionRow({ symbol, type, isRequired, inVariants }, types) {
  const flags = (type.isUnion() ? type.types : [type]).reduce((all, member) => all | member.flags, 0);
  const [defaultValue, range] = [tagOf(symbol, 'defaultValue'), tagOf(symbol, 'range')];
  const needsDefault = !isRequired && flags & (ts.TypeFlags.NumberLike | ts.TypeFlags.BooleanLike);
  if (needsDefault && defaultValue === undefined) report(symbol, 'has no @defaultValue');
  if (flags & ts.TypeFlags.Number && range === undefined) report(symbol, 'has no @range');
  if (defaultValue !== undefined && isOtherWordForNone(defaultValue)) {
    report(symbol, `has the default "${defaultValue}". Write "None", or "No limit" if the option is a limit`);
  }
  if (range !== undefined && /Ms(Min|Max)?$/.test(symbol.name) && !hasUnits(range)) {
    report(symbol, `has the range "${range}". Give each bound a unit, as in "1 ms to 49 days"`);
  }
  return {
    Option: code(symbol.name),
    Type: types.cellOf(inVariants.flatMap((variant) => variant?.declarations ?? [])),
    Default: defaultValue ?? (isRequired ? 'Required' : 'None'),
    Range: range ?? '',
    Meaning: summaryOf(symbol),
  };
}

/** @param {string} defaultValue */
function isOtherWordForNone(defaultValue) {
  const isNegative = /^\W*($|(no|none|not|nothing|unset|unlimited|undefined|empty)\b)/i.test(defaultValue);
  return isNegative && !/^(None|No limit)(,|$)/.test(defaultValue);
}

/**
 * Only 0 needs no unit, and only if the other bound has one.
 *
 * @param {string} range
 */
function hasUnits(range) {
  const rest = range.replace(TIME, '');
  return rest !== range && !/[1-9]/.test(rest);
}

/** @param {Property} property */
function memberRow({ symbol, isRequired, inVariants }) {
  const declaration = declarationOf(symbol);
  const type = ts.isPropertySignature(declaration) ? declaration.type : undefined;
  const method = ts.isMethodSignature(declaration) ? declaration : type && ts.isFunctionTypeNode(type) && type;
  if (!method) {
    const signatures = inVariants.flatMap((each) => each?.declarations?.filter(ts.isPropertySignature) ?? []);
    const types = [...new Set(signatures.map((signature) => signature.type?.getText()))].join(' | ');
    return { Member: code(symbol.name + (isRequired ? '' : '?')), Type: code(types), Meaning: summaryOf(symbol) };
  }
  const parameters = method.parameters.map(({ name, questionToken }) => name.getText() + (questionToken ? '?' : ''));
  return { Member: code(`${symbol.name}(${parameters.join(', ')})`), Type: '', Meaning: summaryOf(symbol) };
}

/** @param {ts.TypeNode} node A member of a union. Its comment stands before the `|`. */
function kindRow(node) {
  const type = checker.getTypeFromTypeNode(node);
  const kind = type.getProperty('kind');
  const names = literalsOf(kind === undefined ? type : checker.getTypeOfSymbol(kind));
  const before = node.getSourceFile().text.slice(0, node.getStart());
  const comment = /\/\*\*((?:(?!\*\/).)*)\*\/\s*\|\s*$/s.exec(before.slice(before.lastIndexOf('/**')))?.[1];
  if (comment === undefined) problems.add(`${node.getSourceFile().fileName}: ${names} has no doc comment.`);
  const Meaning = firstParagraph((comment ?? '').replace(/^ *\* ?/gm, ''));
  return { Kind: names, Fields: kind === undefined ? '' : fieldsOf(type), Meaning };
}

/** @param {ts.Symbol} errorClass */
function errorCodesOf(errorClass) {
  const type = checker.getDeclaredTypeOfSymbol(errorClass);
  const own = type.getProperty('code');
  if (own === undefined) return '';
  if (own.valueDeclaration?.parent === errorClass.valueDeclaration) return literalsOf(checker.getTypeOfSymbol(own));
  /** @type {(node: ts.Node) => ts.Node | undefined} */
  const firstSuperArgument = (node) =>
    ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.SuperKeyword
      ? node.arguments[0]
      : node.forEachChild(firstSuperArgument);
  const argument = firstSuperArgument(declarationOf(errorClass));
  const codes = argument && literalsOf(checker.getTypeAtLocation(argument));
  if (!codes) report(errorClass, 'must declare its code, or pass it to super');
  return codes ?? '';
}

/** @param {ts.Type} type */
function literalsOf(type) {
  const members = type.isUnion() ? type.types : [type];
  return members.flatMap((member) => (member.isStringLiteral() ? code(member.value) : [])).join(', ');
}

/** @param {ts.Type} type */
function fieldsOf(type) {
  const fields = checker.getPropertiesOfType(type).filter(({ name }) => name !== 'kind');
  return fields.map((field) => code(field.name + (isPresent(field) ? '' : '?'))).join(', ');
}

/**
 * Of several overloads, the last one with a comment is the most general.
 *
 * @param {ts.Symbol} symbol
 */
function declarationOf({ declarations = [], name }) {
  const declaration = declarations.findLast((each) => ts.getJSDocCommentsAndTags(each).length > 0) ?? declarations[0];
  if (declaration === undefined) throw new Error(`${name} has no declaration, so it cannot have a doc comment.`);
  return declaration;
}

/** @param {ts.Symbol} symbol */
function commentOf(symbol) {
  return ts.getJSDocCommentsAndTags(declarationOf(symbol)).findLast(ts.isJSDoc);
}

/** @param {ts.Symbol} symbol */
function summaryOf(symbol) {
  const summary = firstParagraph(ts.getTextOfJSDocComment(commentOf(symbol)?.comment) ?? '');
  if (summary === '') report(symbol, 'has no doc comment');
  return summary;
}

/**
 * @param {ts.Symbol} symbol
 * @param {string} name
 */
function tagOf(symbol, name) {
  const tag = commentOf(symbol)?.tags?.find(({ tagName }) => tagName.text === name);
  return tag && (ts.getTextOfJSDocComment(tag.comment) ?? '');
}

/**
 * @param {ts.Symbol} symbol
 * @param {string} problem
 */
function report(symbol, problem) {
  problems.add(`${relative(ROOT, declarationOf(symbol).getSourceFile().fileName)}: ${symbol.name} ${problem}.`);
}

/** @param {string} comment */
function firstParagraph(comment) {
  return comment.trim().replace(/\n\s*\n.*/s, '');
}
