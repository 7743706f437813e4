package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the StakeRegistry from the account of the bridge key, one call at a time. */
final class RegistryCalls {
  private static final int MARGIN_PART = 8;
  private static final Logger LOG = LoggerFactory.getLogger(RegistryCalls.class);

  private final RpcPool pool;
  private final BridgeAddress registry;
  private final BridgeAddress key;
  private final FlightQueue queue;

  private Optional<Submission.Sent> underWay = Optional.empty();
  private Optional<SubmissionStatus.Mined> mined = Optional.empty();

  RegistryCalls(RpcPool pool, BridgeAddress registry, BridgeAddress key, FlightQueue queue) {
    this.pool = pool;
    this.registry = registry;
    this.key = key;
    this.queue = queue;
  }

  BridgeAddress registry() {
    return registry;
  }

  /** Returns the bridge key's address, from which the calls are sent. */
  BridgeAddress key() {
    return key;
  }

  boolean isUnderWay() throws ChainUnavailableException {
    if (underWay.isPresent()) {
      SubmissionStatus status = queue.check(underWay.get());
      mined = status instanceof SubmissionStatus.Mined done ? Optional.of(done) : Optional.empty();
      underWay =
          status instanceof SubmissionStatus.Pending pending
              ? Optional.of(pending.current())
              : Optional.empty();
    }
    return underWay.isPresent();
  }

  /**
   * Returns the receipt of the last call once it is no longer pending, or empty if its transaction
   * was dropped.
   */
  Optional<SubmissionStatus.Mined> mined() {
    return mined;
  }

  /**
   * Returns the estimated gas of a call, or empty if the estimate fails, as it does when the
   * contract rejects the call.
   */
  OptionalLong gas(String data) throws ChainUnavailableException {
    RpcCall estimate = new RpcCall("eth_estimateGas", List.of(transaction(data), "latest"));
    return pool.read(
        "what the StakeRegistry says to a call",
        endpoint -> {
          RpcAnswer said = endpoint.ask(estimate);
          return said instanceof RpcAnswer.Failure
              ? OptionalLong.empty()
              : OptionalLong.of(said.object("the gas").asNumber());
        });
  }

  /**
   * Simulates a call. Returns the name of the error with which the contract reverts, or empty if
   * the call succeeds.
   *
   * @param block a block tag, or an EIP-1898 block parameter
   */
  Optional<String> refusal(String data, Object block) throws ChainUnavailableException {
    RpcCall call = new RpcCall("eth_call", List.of(transaction(data), block));
    return pool.read(
        "what the StakeRegistry says to a call",
        endpoint -> {
          if (!(endpoint.ask(call) instanceof RpcAnswer.Failure failure)) {
            return Optional.empty();
          }
          boolean isReverted =
              failure.data().length() > 2
                  || failure.message().toLowerCase(Locale.ROOT).contains("revert");
          if (!isReverted) {
            throw failure.fault();
          }
          return Optional.of(failure.errorName());
        });
  }

  private Map<String, String> transaction(String data) {
    return Map.of("from", key.toHex(), "to", registry.toHex(), "data", data);
  }

  /**
   * Sends a call if its simulation succeeds, and returns whether a transaction is now pending.
   *
   * @throws ChainUnavailableException if no endpoint responds, or the account's balance is too low
   */
  boolean send(String data, String what) throws ChainUnavailableException {
    OptionalLong needed = gas(data);
    if (needed.isEmpty()) {
      LOG.debug("the StakeRegistry does not hear {} now", what);
      return false;
    }
    // The limit never falls below the estimate: with less gas the call would revert, still cost its
    // fee, and be retried by every node.
    long gas =
        Math.max(
            needed.getAsLong(),
            Math.min(queue.gasMax(), needed.getAsLong() + needed.getAsLong() / MARGIN_PART));
    FlightQueue.Attempt sent = queue.send(new Parcel(registry, Optional.empty(), 0, data, gas));
    if (sent.submission().orElse(null) instanceof Submission.CannotPay poor) {
      throw new ChainUnavailableException(poor.reason());
    }
    if (sent.submission().orElse(null) instanceof Submission.Sent transaction) {
      underWay = Optional.of(transaction);
      LOG.info("the StakeRegistry is told {}: transaction {}", what, transaction.transaction());
    } else {
      LOG.debug("the StakeRegistry is told {} later: {}", what, sent);
    }
    return underWay.isPresent();
  }
}
