// Shows what the check before a transfer has found, and lets the user accept each risk that may be accepted.
import type { JSX } from 'preact';
import type { QuoteWarning } from '../../clients/typescript/index.js';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import { withChainNames } from './format.js';
import { Notice } from './parts.js';

/** A quote's warning, or the page's own about something that the node cannot know. */
export type Finding<Code extends string = string> = Omit<QuoteWarning, 'code'> & { code: Code };

interface Props<Code extends string> {
  findings: Finding<Code>[];
  accepted: Code[];
  isDisabled: boolean;
  onChange: (accepted: Code[]) => void;
}

/** Findings with the same code share one choice, which follows the last of them. */
export function Findings<Code extends string>({ findings, accepted, isDisabled, onChange }: Props<Code>): JSX.Element {
  const { deployment } = useCell(bridge);
  const choose = (code: Code, isChosen: boolean) =>
    onChange(isChosen ? [...accepted, code] : accepted.filter((other) => other !== code));
  return (
    <>
      {findings.map(({ code, text, remedy, isFatal }, place) => (
        <Notice key={`${code} ${text}`} mood={isFatal ? 'bad' : 'waits'} title={withChainNames(deployment, text)}>
          {withChainNames(deployment, remedy)}
          {place === findings.map((one) => one.isAcceptable && one.code).lastIndexOf(code) && (
            <label class="choice">
              <input
                type="checkbox"
                checked={accepted.includes(code)}
                disabled={isDisabled}
                onChange={(event) => choose(code, event.currentTarget.checked)}
              />
              I accept this risk ({code}).
            </label>
          )}
        </Notice>
      ))}
    </>
  );
}
