import type { Health } from '../../clients/typescript/index.js';

/**
 * Adds the codes that the page needs to a check from a node up to release 0.3.0, which sends none.
 * The texts are those of the releases: do not change them when a message is reworded.
 */
export function withCode(check: Health): Health {
  if (check.code) return check;
  const { component, detail } = check;
  if (component === 'start') return { ...check, code: detail === 'starting' ? 'starting' : 'start-failed' };
  const chain = /^peers (\d+)$/.exec(component)?.[1];
  return chain && detail.startsWith('connected stake') ? { ...check, code: 'peers', chain: Number(chain) } : check;
}
