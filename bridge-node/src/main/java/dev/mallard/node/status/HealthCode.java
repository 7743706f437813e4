package dev.mallard.node.status;

import dev.mallard.operations.family.model.FindingCode;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * The stable codes of health checks. They are released in JSON, and described in
 * docs/reference/CODES.md.
 */
public enum HealthCode implements FindingCode {
  STARTING("start"),
  START_NOT_DEPLOYED("start"),
  START_NO_EPOCH("start"),
  START_FAILED("start"),
  STORE("store"),
  CHAIN("chain"),
  CHAIN_UNSEEN("chain"),
  CHAIN_RESTORED("chain"),
  REMOTE_NOT_SERVED("chain"),
  REMOTE_MISSING("connection"),
  SETTINGS("settings"),
  ROUTES("routes"),
  RPC("rpc"),
  CLOCK("clock"),
  BALANCE("coins"),
  TRANSACTIONS("transactions"),
  SIGNER("signer"),
  FOLLOWER("follower"),
  SUBMITTER("submitter"),
  PEERS("peers"),
  REMOTE_INBOX("remote.inbox of"),
  NET_PROTECTION("net.protection"),
  TRUSTING_PERIOD("validators"),
  STREAM("stream"),
  STREAM_NO_QUORUM("stream"),
  STREAM_WAITING("stream"),
  STREAM_CANNOT_DELIVER("stream"),
  STREAM_HALTED("stream"),
  STREAM_RESTORED("stream"),
  FORGERY("forgery"),
  FORGERY_RESTORED("forgery"),
  HISTORY("history"),
  EVENTS("events"),
  OVERDUE("overdue"),
  GOVERNANCE("governance"),
  PRICE("price"),
  FEES("fees"),
  ARRIVAL_GAS("arrival-gas"),
  PAYOUTS("payouts"),
  PRICE_VOTE("price-vote"),
  CONNECTOR("connector"),
  SERVICE("service");

  /**
   * The check's name without the chain or stream that it concerns. Codes that share a name are
   * different states of the same check.
   */
  private final String component;

  HealthCode(String component) {
    this.component = component;
  }

  /** Returns the check of the node as a whole. */
  public HealthId ofNode() {
    return named(component);
  }

  /** Returns the check of one chain. */
  public HealthId of(RsmId chain) {
    return new HealthId(this, component + " " + chain, Optional.of(chain), Optional.empty());
  }

  /** Returns the check of one stream. */
  public HealthId of(StreamId stream) {
    return new HealthId(this, component + " " + stream, Optional.empty(), Optional.of(stream));
  }

  /** Returns a check whose name a connector or a service has chosen. */
  public HealthId named(String name) {
    return new HealthId(this, name, Optional.empty(), Optional.empty());
  }
}
