package dev.mallard.chain.evm;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.Submission;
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
   * A guessed gas limit is used only if the call fails with a fifth less. This bounds the excess,
   * because some chains charge for unused gas.
   */
  private static final int GUESS_EXCESS_PART = 5;

  private static final long INVALID_PARAMS = -32602;

  /** The names of the Inbox errors that only a higher gas limit fixes. */
  private static final Set<String> LACKS_GAS =
      Set.of(Inbox.INSUFFICIENTGAS_ERROR.getName(), Inbox.TABLENOTSTORED_ERROR.getName());

  private static final Submission BLIND =
      new Submission.NotYet("this RPC simulates nothing behind a pending delivery");

  private static final Submission NEXT_EPOCH =
      new Submission.NotYet("the validator set that certifies it is in a pending delivery");

  /**
   * The result of a simulation.
   *
   * @param refusal why the delivery must not be sent; empty if it may be sent
   * @param gas a gas limit that is sufficient, or a value above the allowed maximum if none is
   */
  record Verdict(Optional<Submission> refusal, long gas) {
    private static Verdict refused(Submission refusal) {
      return new Verdict(Optional.of(refusal), 0);
    }

    /**
     * Returns whether the endpoint cannot simulate on top of a pending delivery, because it lacks
     * state overrides. Only one delivery can then be in flight at a time.
     */
    boolean isBlind() {
      return refusal.equals(Optional.of(BLIND));
    }
  }

  /**
   * Simulates a delivery at one endpoint, as if the pending deliveries before it were already
   * accepted.
   *
   * @param guess a gas limit to try before {@code eth_estimateGas}; 0 for none
   * @param gasMax the highest gas limit to consider
   * @param behind the nonce of the preceding delivery, if one is in flight
   */
  Verdict ask(
      RpcEndpoint endpoint,
      Delivery delivery,
      String data,
      long guess,
      long gasMax,
      OptionalLong behind)
      throws EndpointFaultException {
    Map<String, String> ahead = Map.of();
    if (behind.isPresent()) {
      RsmId source = delivery.stream().source();
      List<RpcAnswer> answers =
          tip.ask(endpoint, List.of(RpcCall.nonce(from, "latest"), InboxSlots.call(inbox, source)));
      boolean isMined = answers.getFirst().object("the nonce").asNumber() > behind.getAsLong();
      InboxSlots now = InboxSlots.read(source, answers.getLast());
      if (now.count() >= delivery.lastIndex()) {
        return Verdict.refused(new Submission.AlreadyDelivered());
      }
      if (now.count() < delivery.firstIndex() - 1) {
        if (isMined) {
          return Verdict.refused(new Submission.NotYet("the delivery before it has failed"));
        }
        ahead = now.asBefore(delivery);
      }
    }
    if (guess > 0) {
      RpcCall less = call("eth_call", data, guess - guess / GUESS_EXCESS_PART, ahead);
      List<RpcAnswer> trials =
          tip.ask(endpoint, List.of(less, call("eth_call", data, guess, ahead)));
      if (trials.getFirst() instanceof RpcAnswer.Failure
          && trials.getLast() instanceof RpcAnswer.Result) {
        return new Verdict(Optional.empty(), guess);
      }
    }
    RpcAnswer estimate =
        tip.ask(endpoint, List.of(call("eth_estimateGas", data, gasMax, ahead))).getFirst();
    return verdict(estimate, gasMax, !ahead.isEmpty());
  }

  private RpcCall call(String method, String data, long gas, Map<String, String> ahead) {
    List<Object> params = new ArrayList<>();
    params.add(
        Map.of(
            "from", from.toHex(), "to", inbox.toHex(), "data", data, "gas", RpcCall.quantity(gas)));
    params.add("latest");
    if (!ahead.isEmpty()) {
      params.add(Map.of(inbox.toHex(), Map.of("stateDiff", ahead)));
    }
    return new RpcCall(method, params);
  }

  private Verdict verdict(RpcAnswer said, long gasMax, boolean isAhead)
      throws EndpointFaultException {
    if (!(said instanceof RpcAnswer.Failure failure)) {
      return new Verdict(Optional.empty(), said.object("the gas").asNumber());
    }
    String text = failure.message().toLowerCase(Locale.ROOT);
    String name = failure.errorName();
    boolean hasReason = failure.data().length() > 2;
    boolean isReverted = hasReason || text.contains("revert");
    if (isAhead && (name.equals(Inbox.GAP_ERROR.getName()) || failure.code() == INVALID_PARAMS)) {
      return Verdict.refused(BLIND);
    }
    if (isAhead && name.equals(Inbox.WRONGEPOCH_ERROR.getName())) {
      return Verdict.refused(NEXT_EPOCH);
    }
    // The bridge's contracts always revert with a reason, so a revert without one means that a
    // nested call ran out of gas.
    if (hasReason ? LACKS_GAS.contains(name) : isReverted || text.contains("gas")) {
      return new Verdict(Optional.empty(), gasMax + 1);
    }
    if (!isReverted) {
      throw failure.fault();
    }
    return Verdict.refused(
        name.equals(Inbox.ALREADYDELIVERED_ERROR.getName())
            ? new Submission.AlreadyDelivered()
            : new Submission.Refused(name + " (" + failure.message() + ")"));
  }
}
