package dev.mallard.chain.evm.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.tx.DeliveryCall;
import dev.mallard.chain.evm.internal.tx.GasLimitPolicy;
import dev.mallard.chain.evm.internal.tx.NonceQueue;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the StakeRegistry from the account of the bridge key, one call at a time. */
public final class RegistryCalls {
  private static final Logger LOG = LoggerFactory.getLogger(RegistryCalls.class);

  private final RpcPool pool;
  private final BridgeAddress registry;
  private final BridgeAddress key;
  private final NonceQueue queue;

  private Optional<Submission.Sent> pendingCall = Optional.empty();
  private Optional<SubmissionStatus.Mined> mined = Optional.empty();

  public RegistryCalls(RpcPool pool, BridgeAddress registry, BridgeAddress key, NonceQueue queue) {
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

  boolean hasPendingCall() throws ChainUnavailableException {
    if (pendingCall.isPresent()) {
      SubmissionStatus status = queue.check(pendingCall.get());
      mined = status instanceof SubmissionStatus.Mined done ? Optional.of(done) : Optional.empty();
      pendingCall =
          status instanceof SubmissionStatus.Pending pending
              ? Optional.of(pending.current())
              : Optional.empty();
    }
    return pendingCall.isPresent();
  }

  /**
   * Returns the transaction receipt of the last call, as {@link #hasPendingCall} last saw it.
   * Returns empty if that call was still pending or was dropped, or if no call has been checked
   * yet.
   */
  Optional<SubmissionStatus.Mined> mined() {
    return mined;
  }

  /**
   * Returns the estimated gas of a call, or empty if the estimate fails, as it does when the
   * contract rejects the call.
   */
  OptionalLong estimateGas(String data) throws ChainUnavailableException {
    return estimateGas(registry, data);
  }

  /** Estimates the gas of a call to another contract, such as the stake module. */
  OptionalLong estimateGas(BridgeAddress to, String data) throws ChainUnavailableException {
    RpcCall estimate = new RpcCall("eth_estimateGas", List.of(transaction(to, data), "latest"));
    return pool.read(
        "the result of a StakeRegistry call simulation",
        endpoint -> {
          RpcResponse response = endpoint.send(estimate);
          if (!(response instanceof RpcResponse.Failure failure)) {
            return OptionalLong.of(response.object("the gas estimate").asNumber());
          }
          if (!failure.isRevert()
              && failure.fault() instanceof EndpointFaultException.BlockUnknown missingState) {
            throw missingState;
          }
          return OptionalLong.empty();
        });
  }

  /**
   * Simulates a call. Returns the name of the error with which the contract reverts, or empty if
   * the call succeeds.
   *
   * @param block a block tag, or an EIP-1898 block parameter
   */
  Optional<String> revertReason(String data, Object block) throws ChainUnavailableException {
    RpcCall call = new RpcCall("eth_call", List.of(transaction(registry, data), block));
    return pool.read(
        "the result of a StakeRegistry call simulation",
        endpoint -> {
          if (!(endpoint.send(call) instanceof RpcResponse.Failure failure)) {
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

  private Map<String, String> transaction(BridgeAddress to, String data) {
    return Map.of("from", key.toHex(), "to", to.toHex(), "data", data);
  }

  /**
   * Sends a call if its simulation succeeds, and returns whether a transaction is now pending.
   *
   * @throws ChainUnavailableException if no endpoint responds, or the account's balance is too low
   */
  boolean send(String data, String description) throws ChainUnavailableException {
    return send(registry, data, description);
  }

  /** Sends a call to the registry or its stake module, as {@link #send(String, String)} does. */
  boolean send(BridgeAddress to, String data, String description) throws ChainUnavailableException {
    String recipient = to.equals(registry) ? "StakeRegistry" : "stake module";
    OptionalLong needed = estimateGas(to, data);
    if (needed.isEmpty()) {
      LOG.debug("not sending {} to the {}: gas estimation failed", description, recipient);
      return false;
    }
    // The gas limit is never below the estimate, even if that exceeds the configured maximum. With
    // less gas the call would revert, still cost its fee, and be retried by every node.
    long gas =
        Math.max(
            needed.getAsLong(),
            Math.min(queue.gasMax(), GasLimitPolicy.withMargin(needed.getAsLong())));
    NonceQueue.Attempt sent = queue.send(new DeliveryCall(to, Optional.empty(), 0, data, gas));
    if (sent.submission().orElse(null) instanceof Submission.CannotPay cannotPay) {
      throw new ChainUnavailableException(cannotPay.reason());
    }
    if (sent.submission().orElse(null) instanceof Submission.Sent transaction) {
      pendingCall = Optional.of(transaction);
      LOG.info(
          "sent {} to the {}: transaction {}", description, recipient, transaction.transaction());
    } else {
      LOG.debug("postponed sending {} to the {}: {}", description, recipient, sent);
    }
    return pendingCall.isPresent();
  }
}
