// Runs npm's solc, and keeps its outputs in the user's cache folder, because a build of the contracts takes minutes.
// An output is used again only for the same compiler, the same input and the same imported files.
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { gunzipSync, gzipSync } = require('node:zlib');

/** @typedef {{ import?: (name: string) => object }} Callbacks */

/** A full test run needs about 20 outputs. The least recently used ones are removed. */
const OUTPUTS_MAX = 64;

const folder = path.join(process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache'), 'mallard', 'solc');

/**
 * @param {string} file
 * @param {Callbacks} callbacks
 * @returns {string | undefined}
 */
function load(file, callbacks) {
  try {
    /** @type {{ imports: [string, string][], output: string }} */
    const { imports, output } = JSON.parse(gunzipSync(fs.readFileSync(file)).toString());
    if (imports.some(([name, result]) => JSON.stringify(callbacks.import?.(name)) !== result)) return undefined;
    fs.utimesSync(file, new Date(), new Date());
    return output;
  } catch {
    // A missing or damaged entry is compiled again.
    return undefined;
  }
}

/**
 * @param {string} file
 * @param {object} entry
 */
function store(file, entry) {
  try {
    fs.mkdirSync(folder, { recursive: true });
    const draft = `${file}.${process.pid}`;
    fs.writeFileSync(draft, gzipSync(JSON.stringify(entry)));
    fs.renameSync(draft, file);
    const files = fs.readdirSync(folder).map((name) => path.join(folder, name));
    files.sort((a, b) => fs.statSync(b).mtimeMs - fs.statSync(a).mtimeMs);
    for (const old of files.slice(OUTPUTS_MAX)) fs.rmSync(old, { force: true });
  } catch {
    // Without a writable cache, compiling only takes longer.
  }
}

/**
 * Like solc's own `compile`.
 * @param {string} input standard JSON
 * @param {Callbacks} [callbacks]
 * @returns {string}
 */
exports.compile = (input, callbacks = {}) => {
  const compiler = fs.readFileSync(require.resolve('solc/soljson.js'));
  const file = path.join(folder, `${createHash('sha256').update(compiler).update(input).digest('hex')}.json.gz`);
  const cached = load(file, callbacks);
  if (cached !== undefined) return cached;

  /** @type {[string, string][]} */
  const imports = [];
  const record = (/** @type {string} */ name) => {
    const result = callbacks.import?.(name);
    imports.push([name, JSON.stringify(result)]);
    return result;
  };
  const output = require('solc').compile(input, callbacks.import && { import: record });
  /** @type {{ errors?: { severity: string }[] }} */
  const { errors = [] } = JSON.parse(output);
  // An error may have a cause outside the input, such as a lack of memory.
  if (errors.every(({ severity }) => severity !== 'error')) store(file, { imports, output });
  return output;
};
