import fs from 'node:fs';
import { parse } from 'yaml';

const PROSE = new Set(['description', 'summary', 'example', 'examples']);
/** Relaxing one is compatible, which a set of lines cannot express. */
const BOUNDS = /^(min|max)(imum|Length|Items)$/;

/**
 * @param {string} at
 * @param {any} node
 * @returns {Generator<string>}
 */
function* flatten(at, node) {
  if (node === null || typeof node !== 'object') {
    yield `${at} = ${node}`;
  } else if (Array.isArray(node)) {
    for (const item of node) yield* flatten(at, item);
  } else {
    for (const [key, value] of Object.entries(node)) {
      if (key === 'properties') {
        for (const [name, schema] of Object.entries(value)) yield* flatten(`${at}.${name}`, schema);
      } else if (!PROSE.has(key) && !BOUNDS.test(key)) {
        yield* flatten(`${at} ${key}`, value);
      }
    }
  }
}

/**
 * Every operation, parameter, response, schema property and enum value.
 * @param {string} file
 */
export function* openApiFacts(file) {
  const { paths, components: { parameters: shared, ...components } } = parse(fs.readFileSync(file, 'utf8'));
  for (const [route, { parameters: common = [], ...methods }] of Object.entries(paths)) {
    for (const [method, { parameters = [], ...operation }] of Object.entries(methods)) {
      const at = `${method.toUpperCase()} ${route}`;
      yield at;
      for (const parameter of [...common, ...parameters]) {
        const { name, in: place, required, schema } = parameter.$ref ? shared[parameter.$ref.split('/').pop()] : parameter;
        if (required) yield `${at} requires ${name}`;
        yield* flatten(`${at} ${place} ${name}`, schema);
      }
      for (const status of Object.keys(operation.responses)) yield `${at} responses ${status}`;
      yield* flatten(at, operation);
    }
  }
  for (const [kind, definitions] of Object.entries(components)) yield* flatten(kind, definitions);
}
