import type { JSX } from 'preact';
import type { Message } from '../../clients/typescript/index.js';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import { briefOf, recipientOf, routeOf, subjectOf } from './format.js';
import { Ago } from './parts.js';
import { type Shown, storyOf } from './words.js';

const COLUMNS = ['Message ID', 'Route', 'Sender', 'Recipient', 'Content', 'State', 'Age'];

/** Whether the listed sender is only the refund address, which the real sender chooses freely. */
function hasUnverifiedSender({ transfer, sourceFamily }: Message): boolean {
  if (!transfer) return false;
  return sourceFamily ? !transfer.display?.sender && !!transfer.display?.refundTo : !transfer.hasCall;
}

function Party({ address }: { address: string }): JSX.Element {
  return (
    <a href={`#/explorer/${encodeURIComponent(address)}`} title={address}>
      {briefOf(address)}
    </a>
  );
}

function Sender({ message }: { message: Message }): JSX.Element {
  const { transfer, sourceFamily, display, sender, isSystem } = message;
  const payer = sourceFamily ? (transfer?.display?.sender ?? transfer?.display?.refundTo) : transfer?.sender;
  const address = transfer ? payer : (display?.sender ?? sender);
  if (!address) return <>Unknown</>;
  return (
    <span>
      <Party address={address} />
      {hasUnverifiedSender(message) && '*'}
      {sourceFamily && !transfer && !isSystem && !display?.sender && ' (hashed)'}
    </span>
  );
}

/** Shows messages as a table, whose rows become cards on a narrow screen. */
export function MessageTable({ messages }: { messages: Shown[] }): JSX.Element {
  const { deployment } = useCell(bridge);
  const cellsOf = (message: Shown) => {
    const { mood, headline } = storyOf(deployment, message);
    return [
      <a href={`#/message/${message.id}`}>{message.id}</a>,
      routeOf(deployment, message.stream),
      <Sender message={message} />,
      <Party address={recipientOf(message)} />,
      subjectOf(deployment, message),
      <span class={`mood ${mood}`}>
        {headline}
        {message.isRetryable && <small class="soft">Open it to retry</small>}
      </span>,
      message.stages[0] && <Ago millis={message.stages[0].millis} />,
    ];
  };
  return (
    <>
      <table class="results" aria-label="Messages">
        <thead>
          <tr>
            {COLUMNS.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {messages.map((message) => (
            <tr key={message.id}>
              {cellsOf(message).map((cell, column) => (
                <td key={column} data-label={COLUMNS[column]}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {messages.some(hasUnverifiedSender) && (
        <p class="soft footnote">
          * The transfer’s refund address, which its sender can choose freely. Open the message for the actual sender.
        </p>
      )}
    </>
  );
}
