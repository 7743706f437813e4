// Finds the links and anchors of a Markdown page. Fenced code, code spans and comments contain neither.
import { posix } from 'node:path';
import { unescape } from 'node:querystring';

/**
 * @typedef {object} Link
 * @property {'inline' | 'reference' | 'definition' | 'html'} kind
 * @property {number} start the offset of its first character
 * @property {number} end the offset after its last character
 * @property {string} text the visible text, or the label of a definition
 * @property {string | undefined} target undefined for a reference that has no definition
 * @property {boolean} isImage
 */

const FENCED_CODE = /^[ >]*(`{3,}|~{3,})[^`\n]*\n[^]*?^[ >]*\1[`~]* *$/gm;
const COMMENT = /<!--[^]*?-->/g;
const CODE_SPAN_OR_ESCAPE = /\\[[\]`]|(?<!`)(`+)(?!`)(?:(?!\n\n)[^])+?(?<!`)\1(?!`)/g;
const DEFINITION = /^ {0,3}\[(?!\^)([^\]\n]+)\]: +<?([^\s>]+).*$/dgm;
const INLINE = /!?\[((?:[^[\]]|\[[^[\]]*\])*)\]\(\s*<?((?:[^()<>"]|\([^()]*\))*?)>?(?:\s+"[^"]*")?\s*\)/dg;
const INLINE_IMAGE = new RegExp(`(?=!)${INLINE.source}`, 'dg');
const REFERENCE = /!?\[([^[\]]+)\](?:\[([^[\]]*)\])?/dg;
const HTML_LINK = /<(a|img|source)\s[^>]*?\b(?:href|src|srcset)=["']([^"']*)["']/dg;
const HTML_ANCHOR = /<\w+\s[^>]*?\b(?:id|name)=["']([^"']+)["']/g;
const HEADING = /^#{1,6} +(.+?)(?: +#+)? *$/gm;

/** Hides a text from later searches, and keeps all offsets. @param {string} text */
const mask = (text) => text.replace(/[^\n]/g, '\0');

/** @param {string} page */
const maskBlocks = (page) => page.replace(FENCED_CODE, mask).replace(COMMENT, mask);

/** @param {string} page */
const maskCode = (page) => maskBlocks(page).replace(CODE_SPAN_OR_ESCAPE, mask);

/** @param {string} label */
const normalize = (label) => label.trim().replace(/\s+/g, ' ').toLowerCase();

/**
 * Returns the page's links in order.
 * @param {string} page
 * @returns {Link[]}
 */
export function linksOf(page) {
  let rest = maskCode(page);
  /** Removes the pattern's matches from the rest of the page. @param {Link['kind']} kind @param {RegExp} pattern */
  const take = (kind, pattern) => {
    const matches = [...rest.matchAll(pattern)];
    rest = rest.replace(pattern, mask);
    return matches.map((match) => {
      const [text, target] = [1, 2].map((group) => match.indices?.[group] && page.slice(...match.indices[group]));
      const start = match.index;
      return { kind, start, end: start + match[0].length, text: text ?? '', target, isImage: page[start] === '!' };
    });
  };
  const definitions = take('definition', DEFINITION);
  // Images come first, because an image can be the text of a link.
  const links = [...definitions, ...take('html', HTML_LINK), ...take('inline', INLINE_IMAGE), ...take('inline', INLINE)];
  const targets = new Map(definitions.map((link) => [normalize(link.text), link.target]));
  for (const link of take('reference', REFERENCE)) {
    const label = link.target;
    const target = targets.get(normalize(label || link.text));
    // Without a definition, [word] is ordinary text, but [text][label] and [`Name`] are broken links.
    if (target !== undefined || label !== undefined || /^`[^`]+`$/.test(link.text)) links.push({ ...link, target });
  }
  return links.sort((a, b) => a.start - b.start);
}

/**
 * Returns the page's HTML anchors, and those that GitHub gives its headings.
 * @param {string} page
 */
export function anchorsOf(page) {
  /** @type {Set<string>} */
  const anchors = new Set();
  for (const [, heading] of maskBlocks(page).matchAll(HEADING)) {
    const text = heading.replace(INLINE, '$1').replace(/(`[^`]*`)|<[^>]*>/g, '$1');
    const slug = text.toLowerCase().replace(/[^\p{L}\p{Nd} _-]/gu, '').replaceAll(' ', '-');
    let unique = slug;
    for (let count = 1; anchors.has(unique); count++) unique = `${slug}-${count}`;
    anchors.add(unique);
  }
  for (const [, id] of maskCode(page).matchAll(HTML_ANCHOR)) anchors.add(id);
  return anchors;
}

/**
 * Returns the file and the anchor that a link names, or undefined for a URL.
 * @param {string} pagePath the path of the page with the link; the result is relative to the same folder
 * @param {string} target
 */
export function resolveTarget(pagePath, target) {
  if (/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(target)) return undefined;
  const [path, anchor = ''] = target.split('#').map((part) => unescape(part));
  const file = posix.isAbsolute(path) ? path : posix.join(posix.dirname(pagePath), path);
  return { file: path === '' ? pagePath : file.replace(/\/$/, ''), anchor };
}
