package dev.mallard.operations.flow.connect;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.stake.RsmId;
import java.io.IOException;

/**
 * One chain of a connection, as one key sees it. It holds that key's planner on this chain, and its
 * planner on the other chain.
 */
record Side(Planner planner, Planner other) {
  Deployment chain() {
    return planner.deployment();
  }

  Deployment remote() {
    return other.deployment();
  }

  Side opposite() {
    return new Side(other, planner);
  }

  RsmId id() {
    return chain().id();
  }

  String label() {
    return chain().label();
  }

  /** Returns the native token's unit, with its symbol if the chain file has one. */
  Currency currency() {
    return chain().file().currency();
  }

  boolean hasCouncil() {
    return planner.council().isPresent();
  }

  boolean hasPrice() throws IOException {
    return chain().outbox().priceBasis(remote().id()).isSet();
  }
}
