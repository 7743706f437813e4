import { posix } from 'node:path';
import { linksOf, resolveTarget } from './markdown.mjs';

/**
 * Rewrites a page's links for the package. A link to a shipped file follows it to its place, and any other link becomes
 * the file's path in the repository. An image or HTML link that is not shipped stays, so that the link check reports it.
 * @param {string} page
 * @param {string} pagePath the page's path in the repository
 * @param {Map<string, string>} shipped the path in the package for each shipped path of the repository
 */
export function relink(page, pagePath, shipped) {
  const folder = posix.dirname(shipped.get(pagePath) ?? pagePath);
  const edits = linksOf(page).flatMap((link) => {
    const resolved = link.target && !link.target.startsWith('#') && resolveTarget(pagePath, link.target);
    if (!link.target || !resolved) return [];
    const place = shipped.get(resolved.file);
    if (place === undefined) return link.isImage || link.kind === 'html' ? [] : unlink(link, resolved.file);
    if (link.kind === 'reference') return [];
    const start = page.lastIndexOf(link.target, link.end - link.target.length);
    const text = encodeURI(posix.relative(folder, place) || '.') + (resolved.anchor && `#${resolved.anchor}`);
    return [{ start, end: start + link.target.length, text }];
  });
  return edits
    .sort((a, b) => b.start - a.start)
    .reduce((result, edit) => result.slice(0, edit.start) + edit.text + result.slice(edit.end), page);
}

/**
 * Returns the edits that replace the markup before and after a link's text. Definitions become a list of paths.
 * @param {import('./markdown.mjs').Link} link
 * @param {string} file
 */
function unlink({ kind, start, end, text }, file) {
  const path = `\`${file}\``;
  if (kind === 'definition') return [{ start, end, text: `- ${text}: ${path}` }];
  return [
    { start, end: start + 1, text: '' },
    { start: start + 1 + text.length, end, text: kind === 'reference' || text === path ? '' : ` (source: ${path})` },
  ];
}
