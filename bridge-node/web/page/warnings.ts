import type { Deployment, Endpoint, Health, Overdue, Status } from '../../clients/typescript/index.js';
import { duration, nameOf } from './format.js';

export function describeState(state: NonNullable<Endpoint['state']>): string {
  return state.replaceAll('_', ' ');
}

function describeOverdue(deployment: Deployment, { stream, waitedSeconds, summary }: Overdue): string {
  const [from, to] = stream.split('-').map((id) => nameOf(deployment, Number(id)));
  return `A message from ${from} to ${to} has waited for ${duration(1000 * waitedSeconds)}: ${summary}`;
}

/** Returns the faults that do not affect readiness, as passing health checks: overdue messages, then faulty RPCs. */
export function findWarnings(deployment: Deployment, { overdue = [], chain }: Status): Health[] {
  const late = overdue.map((one) => {
    const { stream, detail, remedy } = one;
    const text = describeOverdue(deployment, one);
    return { component: `overdue ${stream}`, ok: true, detail: detail ? `${text}: ${detail}` : text, remedy };
  });
  const faulty = chain.endpoints.flatMap(({ url, state, detail }) => {
    if (!state || state === 'unchecked' || state === 'healthy') return [];
    const text = `RPC ${url} is in state “${describeState(state)}”`;
    const remedy = 'If this lasts, repair that endpoint or replace it in chain.rpc-urls.';
    return [{ component: 'rpc', ok: true, detail: detail ? `${text}: ${detail}` : text, remedy }];
  });
  return [...late, ...faulty];
}
