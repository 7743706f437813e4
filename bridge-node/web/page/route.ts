import { Cell } from './cell.js';

/** Where the page is: `#/message/31337-31338-7?…`. Everything that a reload needs stands there. */
export interface Route {
  view: string;
  name: string;
  query: URLSearchParams;
  /** How often others than this page's forms have changed the address: links, the history, the site that opened it. */
  changes: number;
}

let changes = 0;

export const route = new Cell<Route>(read());
addEventListener('hashchange', () => {
  changes++;
  route.value = read();
});

function read(): Route {
  const [path = '', search = ''] = location.hash.replace(/^#\/?/, '').split('?');
  const [view = '', ...name] = path.split('/');
  const query = new URLSearchParams(search);
  return { view: view || 'transfer', name: decode(name.join('/')), query, changes };
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // a lone percent sign
  }
}

/** Goes there without a step in the history. */
export function replaceRoute(hash: string): void {
  history.replaceState(null, '', hash);
  route.value = read();
}

/** Notes in the address what a form holds, so that a reload or a link brings it back. */
export function noteQuery(view: string, query: Record<string, string>): void {
  const filled = new URLSearchParams(Object.entries(query).filter(([, value]) => value));
  replaceRoute(`#/${view}${filled.size ? `?${filled}` : ''}`);
}
