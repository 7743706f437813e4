package dev.mallard.operations.family.model.audit;

import dev.mallard.operations.family.model.FindingCode;

/**
 * The codes of the findings of an audit, and of a route's or a gas pool's status. They are not
 * released: the JSON of these commands has only each finding's sentence, listed by severity.
 */
public enum AuditCode implements FindingCode {
  // Findings about a chain and its contracts.
  STAKE_COVERAGE,
  NO_FREE_SLOT,
  ADMINISTRATOR,
  CONTRACT_CODE,
  OLD_CONTRACTS,
  SET_EXPIRED,
  NOT_CONNECTED,

  // Findings about a stream.
  STREAM_DIVERGED,
  STREAM_UNCHECKED,
  REORG,
  REORG_UNCHECKED,
  STREAM_HALTED,
  /**
   * A bridge node that was asked whether it has halted a stream gave no status, or belongs to
   * another bridge.
   */
  NODE_UNCHECKED,
  /** Entries could not be read, so the amounts in flight are not known exactly. */
  ENTRIES_UNREAD,

  // Findings about a token of the TokenBridge.
  /** The booked escrow is less than the wrapped supply plus the amounts in flight. */
  ESCROW_DEFICIT,
  ESCROW_EXCESS,
  /** The TokenBridge holds less than it owes. */
  BALANCE_SHORT,
  BALANCE_UNKNOWN,
  ISSUER_ACTION,
  /** The escrowed token gives its issuer powers, or has another weakness. */
  TOKEN_WEAKNESS,
  WRAPPED_CONTROLLER,
  NO_RATE_LIMIT,
  WEAK_RATE_LIMIT,
  /** The escrow is worth more than the stake that can be slashed for it. */
  ESCROW_UNCOVERED,
  /**
   * The finding compares the amount that is missing from a token's backing with the amount that the
   * user has acknowledged as lost.
   */
  ACKNOWLEDGEMENT,
  WRITE_OFF,

  // Findings about a token route or a gas pool.
  CREATION,
  OWNER_CHANGED,
  UNREADABLE,
  UNLISTED,
  /**
   * A token route's or gas pool's contracts on two chains disagree, or the connection between them
   * is missing or closed.
   */
  LINK,
  LINK_UNCHECKED,
  PAUSED,
  ARRIVAL_GAS,
  RECORDS_OMITTED,
  NO_VERIFIER,
  FORGED_WAITING,
  FORGED_PAYMENTS,
  ROUTE_BALANCE_SHORT,
  ROUTE_BALANCE_UNKNOWN,
  MINTING,
  ZERO_LIMIT,
  /** A token route or a gas pool holds too few tokens to pay all that may be asked of it. */
  LOW_FUNDS,
  POOL_RATE,
  POOL_CAP,
  POOL_SPONSORS
}
