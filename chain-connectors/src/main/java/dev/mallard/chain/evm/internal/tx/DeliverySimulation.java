package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.Submission;
import dev.mallard.chain.evm.internal.abi.InboxSlots;
import dev.mallard.chain.evm.internal.rpc.ChainTip;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Simulates a delivery on the chain node, to find how much gas it needs or why the Inbox would
 * reject it ([DLV-2]). The Inbox reverts unless every recipient gets the full gas limit that its
 * sender set, so the lowest gas limit that does not revert is enough for all recipients.
 */
record DeliverySimulation(BridgeAddress from, BridgeAddress inbox, ChainTip tip) {

  /**
   * A guessed gas limit is used only if the simulation succeeds with it and fails with 1/5 less.
   * That keeps the guess close to the real need, which matters because some chains charge for
   * unused gas.
   */
  private static final int GUESS_EXCESS_DIVISOR = 5;

  private static final long INVALID_PARAMS = -32602;

  /** The names of the Inbox errors that only a higher gas limit fixes. */
  private static final Set<String> OUT_OF_GAS_ERRORS =
      Set.of(Inbox.INSUFFICIENTGAS_ERROR.getName(), Inbox.TABLENOTSTORED_ERROR.getName());

  private static final Submission NO_STATE_OVERRIDES =
      new Submission.NotYet(
          "this RPC lacks state overrides, so it cannot simulate a delivery that follows a pending"
              + " one");

  private static final Submission NEXT_EPOCH =
      new Submission.NotYet("the validator set that certifies it is in a pending delivery");

  /**
   * The result of a simulation.
   *
   * @param refusal why the delivery must not be sent; empty if it may be sent
   * @param gas a gas limit that is sufficient, or a value above the allowed maximum if none is; 0
   *     if there is a refusal
   */
  record Verdict(Optional<Submission> refusal, long gas) {
    private static Verdict refused(Submission refusal) {
      return new Verdict(Optional.of(refusal), 0);
    }

    /**
     * Returns whether the endpoint cannot simulate on top of a pending delivery, because it lacks
     * state overrides. Only one delivery can then be in flight at a time.
     */
    boolean lacksStateOverrides() {
      return refusal.equals(Optional.of(NO_STATE_OVERRIDES));
    }
  }

  /**
   * Simulates a delivery at one endpoint, as if the pending deliveries before it were already
   * accepted.
   *
   * @param guess a gas limit to try before {@code eth_estimateGas}; 0 for none
   * @param gasMax the highest gas limit to consider
   * @param precedingNonce the nonce of the preceding delivery, if one is in flight
   */
  Verdict simulate(
      RpcEndpoint endpoint,
      Delivery delivery,
      String data,
      long guess,
      long gasMax,
      OptionalLong precedingNonce)
      throws EndpointFaultException {
    Map<String, String> stateOverrides = Map.of();
    if (precedingNonce.isPresent()) {
      RsmId source = delivery.stream().source();
      List<RpcResponse> responses =
          tip.send(
              endpoint, List.of(RpcCall.nonce(from, "latest"), InboxSlots.call(inbox, source)));
      boolean isMined =
          responses.getFirst().object("the nonce").asNumber() > precedingNonce.getAsLong();
      InboxSlots slots = InboxSlots.read(source, responses.getLast());
      if (slots.count() >= delivery.lastIndex()) {
        return Verdict.refused(new Submission.AlreadyDelivered());
      }
      if (slots.count() < delivery.firstIndex() - 1) {
        if (isMined) {
          return Verdict.refused(new Submission.NotYet("the delivery before it has failed"));
        }
        stateOverrides = slots.overridesBefore(delivery);
      }
    }
    if (guess > 0) {
      RpcCall less = call("eth_call", data, guess - guess / GUESS_EXCESS_DIVISOR, stateOverrides);
      List<RpcResponse> trials =
          tip.send(endpoint, List.of(less, call("eth_call", data, guess, stateOverrides)));
      if (trials.getFirst() instanceof RpcResponse.Failure
          && trials.getLast() instanceof RpcResponse.Result) {
        return new Verdict(Optional.empty(), guess);
      }
    }
    RpcResponse estimate =
        tip.send(endpoint, List.of(call("eth_estimateGas", data, gasMax, stateOverrides)))
            .getFirst();
    return verdict(estimate, gasMax, !stateOverrides.isEmpty());
  }

  /**
   * Estimates a delivery's gas on the newest state, without setting a gas limit. Returns 0 if the
   * endpoint responds with an error.
   */
  long estimateWithoutCap(RpcEndpoint endpoint, String data) throws EndpointFaultException {
    Map<String, String> call = Map.of("from", from.toHex(), "to", inbox.toHex(), "data", data);
    RpcResponse estimate = endpoint.send(new RpcCall("eth_estimateGas", List.of(call, "latest")));
    return estimate instanceof RpcResponse.Failure ? 0 : estimate.object("the gas").asNumber();
  }

  private RpcCall call(String method, String data, long gas, Map<String, String> stateOverrides) {
    List<Object> params = new ArrayList<>();
    params.add(
        Map.of(
            "from", from.toHex(), "to", inbox.toHex(), "data", data, "gas", RpcCall.quantity(gas)));
    params.add("latest");
    if (!stateOverrides.isEmpty()) {
      params.add(Map.of(inbox.toHex(), Map.of("stateDiff", stateOverrides)));
    }
    return new RpcCall(method, params);
  }

  private Verdict verdict(RpcResponse response, long gasMax, boolean hasOverrides)
      throws EndpointFaultException {
    if (!(response instanceof RpcResponse.Failure failure)) {
      return new Verdict(Optional.empty(), response.object("the gas estimate").asNumber());
    }
    String text = failure.message().toLowerCase(Locale.ROOT);
    String name = failure.errorName();
    boolean hasReason = failure.data().length() > 2;
    boolean isReverted = hasReason || text.contains("revert");
    if (hasOverrides
        && (name.equals(Inbox.GAP_ERROR.getName()) || failure.code() == INVALID_PARAMS)) {
      return Verdict.refused(NO_STATE_OVERRIDES);
    }
    if (hasOverrides && name.equals(Inbox.WRONGEPOCH_ERROR.getName())) {
      return Verdict.refused(NEXT_EPOCH);
    }
    // Detect whether the call ran out of gas. The bridge's contracts always revert with a reason,
    // so a revert without one means that a nested call ran out of gas.
    if (hasReason ? OUT_OF_GAS_ERRORS.contains(name) : isReverted || text.contains("gas")) {
      return new Verdict(Optional.empty(), gasMax + 1);
    }
    if (!isReverted) {
      throw failure.fault();
    }
    return Verdict.refused(
        name.equals(Inbox.ALREADYDELIVERED_ERROR.getName())
            ? new Submission.AlreadyDelivered()
            : new Submission.Refused(name + " (" + failure.maskedMessage() + ")"));
  }
}
