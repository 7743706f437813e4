package dev.mallard.testnet.convergence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Sends messages of every kind, and later releases, cancels, claims or retries them. */
final class Users {
  private static final long ABOVE_PAYOUT_LIMIT = 2 * TestChain.PAYOUT_LIMIT;
  private static final long ABOVE_BOTH_LIMITS = 2 * TestChain.REFUND_LIMIT;
  private static final BridgeAddress NO_APPLICATION = BridgeAddress.fromHex("0x" + "dd".repeat(20));

  /** The planned course of a message. */
  enum Kind {
    PAID,
    FAILED,
    EXPIRED,
    PAYOUT_RELEASED,
    REFUND_RELEASED,
    CLAIMED,
    CLAIM_RELEASED,
    MESSAGE,
    RETRIED,
    RESPONSE_RETRIED;

    boolean isShownBy(Facts facts) {
      return switch (this) {
        case PAID -> facts.outcome == Outcome.EXECUTED && facts.payout.key == null;
        case FAILED -> facts.outcome == Outcome.FAILED && facts.refund.state == Facts.Payment.PAID;
        case EXPIRED ->
            facts.outcome == Outcome.EXPIRED && facts.refund.state == Facts.Payment.PAID;
        case PAYOUT_RELEASED -> facts.payout.isReleased();
        case REFUND_RELEASED -> facts.refund.isReleased();
        case CLAIMED -> facts.isCancelled() && facts.refund.state == Facts.Payment.PAID;
        case CLAIM_RELEASED -> facts.isCancelled() && facts.refund.isReleased();
        case MESSAGE -> facts.outcome != null;
        case RETRIED -> facts.isRetried;
        case RESPONSE_RETRIED -> facts.receipts.stream().distinct().count() > 1;
      };
    }
  }

  record Order(TestChain source, Kind kind) {}

  private final TwoChains bridge;
  private final Map<MessageId, Kind> sent = new LinkedHashMap<>();

  /** The contracts that must be repaired before a retry. */
  private final Map<MessageId, BridgeAddress> reverting = new HashMap<>();

  Users(TwoChains bridge) {
    this.bridge = bridge;
  }

  /** Returns each kind in each direction that allows it, shuffled. */
  List<Order> everyKind(Random random) {
    List<Order> orders = new ArrayList<>();
    for (TestChain source : bridge.chains) {
      for (Kind kind : Kind.values()) {
        boolean isPossible =
            switch (kind) {
              case RETRIED -> destinationOf(source) instanceof EvmTestChain;
              case RESPONSE_RETRIED -> source instanceof EvmTestChain;
              case EXPIRED -> source.equals(bridge.chains.getFirst());
              default -> true;
            };
        if (isPossible) {
          orders.add(new Order(source, kind));
        }
      }
    }
    Collections.shuffle(orders, random);
    return orders;
  }

  private TestChain destinationOf(TestChain source) {
    return bridge.chain(source.outgoing().destination());
  }

  void send(List<Order> orders) throws IOException {
    for (Order order : orders) {
      send(order.source(), order.kind());
    }
  }

  MessageId send(TestChain source, Kind kind) throws IOException {
    TestChain destination = destinationOf(source);
    MessageId id =
        switch (kind) {
          case PAID -> source.transfer(1, destination.recipient(true), 0);
          case FAILED -> source.transfer(1, destination.recipient(false), 0);
          case EXPIRED ->
              source.transfer(
                  1, destination.recipient(true), ((EvmTestChain) source).shortDeadline());
          case PAYOUT_RELEASED, CLAIMED ->
              source.transfer(ABOVE_PAYOUT_LIMIT, destination.recipient(true), 0);
          case REFUND_RELEASED ->
              source.transfer(ABOVE_BOTH_LIMITS, destination.recipient(false), 0);
          case CLAIM_RELEASED -> source.transfer(ABOVE_BOTH_LIMITS, destination.recipient(true), 0);
          case MESSAGE ->
              source.send(
                  destination instanceof EvmTestChain evm
                      ? evm.newApplication(true)
                      : NO_APPLICATION,
                  0);
          case RETRIED -> {
            BridgeAddress recipient = ((EvmTestChain) destination).newApplication(false);
            yield revertsIn(recipient, source.send(recipient, OutboxEntry.KEEP));
          }
          case RESPONSE_RETRIED -> {
            EvmTestChain evm = (EvmTestChain) source;
            BridgeAddress sender = evm.newApplication(false);
            yield revertsIn(sender, evm.sendAs(sender, NO_APPLICATION, OutboxEntry.RECEIPT));
          }
        };
    TwoChains.log("sent " + id + ": " + kind);
    sent.put(id, kind);
    return id;
  }

  private MessageId revertsIn(BridgeAddress application, MessageId id) {
    reverting.put(id, application);
    return id;
  }

  /**
   * Returns the messages that still need a release, a cancellation, a retry or a claim, oldest
   * first.
   */
  List<Facts> open() {
    return sent.keySet().stream().map(bridge.oracle::of).filter(Facts::isOpen).toList();
  }

  /**
   * Takes the next step for each of the given messages: a release, a cancellation, a retry or a
   * claim. No entry may be in flight, because this method lifts the rate limits that should delay
   * it.
   */
  void advance(List<Facts> messages) throws IOException {
    for (Facts facts : messages) {
      TwoChains.log("advancing " + facts);
      TestChain source = bridge.chain(facts.id.stream().source());
      TestChain destination = destinationOf(source);
      if (facts.refund.isDelayed()) {
        release(source, facts.refund);
      } else if (facts.isClaimable()) {
        bridge.runAsThirdParty("claim " + facts.id);
      } else if (reverting.containsKey(facts.id)) {
        ((EvmTestChain) (facts.isRetryable() ? destination : source))
            .setAccepting(reverting.get(facts.id), true);
        bridge.runAsThirdParty("retry " + facts.id);
      } else if (sent.get(facts.id) == Kind.PAYOUT_RELEASED) {
        release(destination, facts.payout);
      } else {
        destination.cancel(facts.payout.key);
      }
    }
  }

  private static void release(TestChain chain, Facts.Payout payout) throws IOException {
    chain.limit(false);
    chain.release(payout.key);
    chain.limit(true);
  }

  /**
   * Fails if a message ended otherwise than planned, in which case the test covers less than it
   * claims.
   */
  void assertCourses() {
    sent.forEach((id, kind) -> {
      Facts facts = bridge.oracle.of(id);
      assertTrue(facts.isOpen() || kind.isShownBy(facts), facts + " is not " + kind);
    });
  }
}
