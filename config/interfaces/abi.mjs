import fs from 'node:fs';
import path from 'node:path';

/** @typedef {{ name: string, type: string, indexed?: boolean, components?: Parameter[] }} Parameter */

/**
 * Names count too: clients decode events and structs by them.
 * @param {Parameter[]} parameters
 * @returns {string}
 */
function tuple(parameters = []) {
  const members = parameters.map(({ name, type, indexed, components }) =>
    [type.replace('tuple', tuple(components)), indexed && 'indexed', name].filter(Boolean).join(' '),
  );
  return `(${members.join(', ')})`;
}

/**
 * Every constructor, function, event and error of the published contracts.
 * @param {string} folder
 */
export function* abiFacts(folder) {
  for (const file of fs.readdirSync(folder)) {
    const abi = JSON.parse(fs.readFileSync(path.join(folder, file), 'utf8'));
    for (const { type, name = '', inputs, outputs, stateMutability } of abi) {
      const result = outputs?.length && `returns ${tuple(outputs)}`;
      yield [path.basename(file, '.json'), type, name + tuple(inputs), stateMutability, result].filter(Boolean).join(' ');
    }
  }
}
