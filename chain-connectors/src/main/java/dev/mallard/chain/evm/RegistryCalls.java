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

  /** Who calls. */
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

  /** Where the last call is, once it is no more under way; empty if it got lost. */
  Optional<SubmissionStatus.Mined> mined() {
    return mined;
  }

  /** What a call needs; empty if the contract refuses it. */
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
   * The name of the error with which the contract refuses a call; empty if it takes it.
   *
   * @param block a tag, or what EIP-1898 allows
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
   * Calls, if the contract would take it; whether a transaction is under way now.
   *
   * @throws ChainUnavailableException also if the account has too little
   */
  boolean send(String data, String what) throws ChainUnavailableException {
    OptionalLong needed = gas(data);
    if (needed.isEmpty()) {
      LOG.debug("the StakeRegistry does not hear {} now", what);
      return false;
    }
    // With less it fails, is paid all the same, and is tried again by everybody.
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
