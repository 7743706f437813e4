import { readdirSync, statSync } from 'node:fs';
import { posix } from 'node:path';

/** Build output, dependencies, local state, and the package's Java runtime. */
const IGNORED = /^runtime$|(^|\/)(target|node_modules|\.(?!(ci|github|mvn)$)[^/]+)$/;

/**
 * Returns a path and all files and folders below it, relative to the root. Symbolic links below it are not followed.
 * @param {string} root a checkout or an unpacked package
 * @param {string} path
 * @returns {string[]}
 */
export function listTree(root, path = '.') {
  const absolute = posix.join(root, path);
  if (!statSync(absolute).isDirectory()) return [path];
  const below = readdirSync(absolute, { withFileTypes: true }).flatMap((entry) => {
    const child = posix.join(path, entry.name);
    if (!entry.isDirectory()) return [child];
    return IGNORED.test(child) ? [] : listTree(root, child);
  });
  return [path, ...below];
}
