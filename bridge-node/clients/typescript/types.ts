import type { Abi, Address, Hex } from 'viem';
import type { components } from '#api';

type Schemas = components['schemas'];

export type Status = Schemas['Status'];
export type Stream = Schemas['Stream'];
export type Health = Schemas['Health'];
export type Coverage = Schemas['Coverage'];
export type Overdue = Schemas['Overdue'];
export type Endpoint = Schemas['Chain']['endpoints'][number];
export type Peers = Schemas['Peers'];
export type Escrow = Schemas['Escrow'];
export type EscrowCover = Schemas['EscrowCover'];
export type Governance = Schemas['Governance'];
export type GovernanceNotice = Schemas['Notice'];
export type Stage = Schemas['Stage'];
export type Message = Schemas['Message'];
export type MessageStatus = Schemas['MessageStatus'];
export type Unknown = Schemas['Unknown'];
export type MessageDetails = Schemas['MessageDetails'];
export type NativeToken = Schemas['NativeToken'];
export type Chain = Schemas['DeployedChain'];
export type Token = Schemas['Token'];
export type Quote = Schemas['Quote'];
export type QuoteWarning = Schemas['Warning'];
export type TokenRoute = Schemas['TokenRoute'];
export type RouteEnd = Schemas['RouteEnd'];
export type GasPool = Schemas['GasPool'];
export type GasOffer = Schemas['GasOffer'];

/** Chains, contracts and tokens of a bridge. */
export type Deployment = Omit<Schemas['Deployment'], 'abi'> & {
  abi: Record<'outbox' | 'inbox' | 'bridge', Abi> & Partial<Record<'route' | 'gasPool', Abi>>;
};

/** How a sending call treats the warnings of its quote. */
export interface CheckOptions {
  /** The codes of the risks that the caller accepts. Each overrides only a warning with that code and `isAcceptable`. */
  accept?: QuoteWarning['code'][];
  /** Receives each warning that does not block, such as `overdue`, before the wallet signs. Throw to send nothing. */
  onWarning?: (warning: QuoteWarning) => void | Promise<void>;
}

export interface TransferRequest {
  /** Chain ids. */
  from: number | bigint;
  to: number | bigint;
  /** Its address on the chain that it leaves; address zero for the coin. */
  token: Address;
  /** In the token's smallest unit. */
  amount: bigint;
  /** Who gets it; the sender, if nobody is named. Towards Algorand, an Algorand address is required. */
  recipient?: Address | string;
  /** Calls the recipient after the tokens have come. */
  call?: { gas: number; data?: Hex };
  /** Latest arrival; what comes later goes back. */
  deadline?: Date;
  /** Who gets back what fails; the sender, if nobody is named. */
  refundTo?: Address;
  /** A token route's contract on the source, from `deployment.routes`. Without it, the TokenBridge carries the token. */
  route?: Address;
}

export interface GasRequest {
  from: number | bigint;
  to: number | bigint;
  /** In the destination's wei. */
  amount: bigint;
  /** The account that gets the gas. Without it, the node assumes a new account, which needs the most gas. */
  recipient?: Address;
}

export interface PurchaseRequest {
  from: number | bigint;
  to: number | bigint;
  /** A quote's `gas`. The pool charges no more than its `price`. */
  offer: GasOffer;
  /** The account that gets the gas; by default the buyer. */
  recipient?: Address;
}

export interface MessageRequest {
  from: number | bigint;
  to: number | bigint;
  /** The contract that is called there. */
  recipient: Address;
  payload: Hex;
  /** Gas that it gets there. */
  gas: number;
  /** As the Outbox has them: 1 a receipt, 2 to hear of a failure, 4 an answer, 8 only ask, 16 keep what fails. */
  flags?: number;
  deadline?: Date;
}

/**
 * Where sending is: the wallet is asked to approve the token or to send, or it has accepted that. `isReset` marks an
 * approval of zero, which some tokens need first. For a smart account, `transaction` is the wallet's own ID of the
 * request; `SentMessage.transaction` is the chain's.
 */
export type SendStep =
  | { step: 'allow' | 'confirm'; isReset?: true }
  | { step: 'allowing' | 'sent'; transaction: Hex; isReset?: true };
