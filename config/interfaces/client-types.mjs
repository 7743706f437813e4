import ts from 'typescript';

const printer = ts.createPrinter({ removeComments: true });

/** @param {ts.Node} node */
const print = (node) => printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()).replace(/\s+/g, ' ');

/**
 * Splits a declaration so that a new optional member, optional parameter or union case changes no existing line.
 * @param {string} at
 * @param {ts.Node | undefined} node
 * @returns {Generator<string>}
 */
function* flatten(at, node) {
  if (!node) return;
  if (ts.isClassDeclaration(node) || ts.isInterfaceDeclaration(node) || ts.isTypeLiteralNode(node)) {
    yield at;
    if (!ts.isTypeLiteralNode(node)) yield* (node.heritageClauses ?? []).map((clause) => `${at} ${print(clause).trim()}`);
    for (const member of node.members) {
      const name = member.name ? print(member.name) : 'constructor';
      if (name.startsWith('#')) continue;
      const isOptional = 'questionToken' in member && member.questionToken;
      // The client's interfaces describe what callers pass in.
      if (ts.isInterfaceDeclaration(node) && !isOptional) yield `${at} requires ${name}`;
      yield* flatten(`${at}.${name}${isOptional ? '?' : ''}`, member);
    }
  } else if (ts.isFunctionLike(node)) {
    yield at;
    for (const [index, parameter] of node.parameters.entries()) {
      if (!parameter.questionToken && !parameter.dotDotDotToken) yield `${at} requires argument ${index}`;
      yield* flatten(`${at}(${index})`, parameter.type);
    }
    yield* flatten(`${at} returns`, node.type);
  } else if (ts.isUnionTypeNode(node) || ts.isIntersectionTypeNode(node)) {
    for (const part of node.types) yield* flatten(at, part);
  } else if (ts.isTypeReferenceNode(node) && node.typeArguments) {
    for (const [index, argument] of node.typeArguments.entries()) {
      yield* flatten(`${at} ${print(node.typeName)}<${index}>`, argument);
    }
  } else if ('type' in node && node.type) {
    yield* flatten(at, /** @type {ts.Node} */ (node.type));
  } else {
    yield `${at}: ${print(node)}`;
  }
}

/**
 * Every export of the client. Types generated from the OpenAPI document appear by name: openapi.mjs covers their members.
 * @param {string} index the client's index.d.ts
 */
export function* clientFacts(index) {
  const program = ts.createProgram([index], { noLib: true, types: [] });
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(index);
  const module = source && checker.getSymbolAtLocation(source);
  if (!module) throw new Error(`${index} is missing: build the checkout first.`);
  for (const exported of checker.getExportsOfModule(module)) {
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    for (const declaration of symbol.declarations ?? []) yield* flatten(exported.name, declaration);
  }
}
