package dev.mallard.testnet.campaign.rpc;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.testnet.campaign.chain.AbiWords;
import dev.mallard.testnet.campaign.chain.Minimums;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelDelivery;
import dev.mallard.testnet.campaign.chain.ModelState;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Serves {@code eth_call} and related JSON-RPC methods for the bridge's contracts. */
final class ContractCalls {

  /** The end of every validator set's trusting period, in Unix seconds: 30 days into the run. */
  private static final long TRUSTED_UNTIL = ModelChain.START_SECONDS + 30 * 86_400;

  private static final int COUNT_SHIFT = 160;
  private static final int SEQUENCE_SHIFT = 208;

  private static final Map<String, String> FUNCTIONS =
      Stream.of(
              "VERSION()",
              "epoch()",
              "feesHeld(uint64)",
              "firstEpoch(uint64)",
              "inbox()",
              "limits(uint64)",
              "outbox()",
              "outboxAt(uint64)",
              "recoveryOf(uint64)",
              "stakeTable(uint64,uint64)",
              "stream(uint64)",
              "table(uint64)",
              "tableEnd(uint64)",
              "tableUpdate(uint64)")
          .collect(
              Collectors.toMap(AbiWords::selector, signature -> signature.replaceAll("\\(.*", "")));

  /** Bytecode that pushes each supported selector, as a contract's dispatcher does. */
  static final String CODE =
      FUNCTIONS.keySet().stream()
          .sorted()
          .map(selector -> "63" + selector.substring(2))
          .collect(Collectors.joining("", "0x", ""));

  private ContractCalls() {}

  static String call(EndpointView view, JsonNode params) throws RpcError {
    if (!params.get(0).has("to")) {
      throw new RpcError("contract creation is not supported");
    }
    String data = params.get(0).get("data").stringValue();
    ModelState state = view.state(params.get(1));
    ModelState.Inbox inbox = state.inbox();
    boolean isInbox = params.get(0).get("to").stringValue().equals(ModelChain.INBOX.toHex());
    BundleLimits limits = BundleLimits.V1;
    return switch (FUNCTIONS.getOrDefault(data.substring(0, 10), "deliver")) {
      case "VERSION" -> AbiWords.hex(2, 0);
      case "epoch", "firstEpoch" -> AbiWords.hex(1);
      case "feesHeld" -> AbiWords.hex(state.unpaid());
      case "inbox" -> AbiWords.hex(ModelChain.INBOX);
      case "outbox" -> AbiWords.hex(ModelChain.OUTBOX);
      case "outboxAt" -> AbiWords.hex(0);
      case "limits" ->
          AbiWords.hex(limits.gasMax(), limits.entriesMax(), limits.payloadBytesMax(), 1);
      case "recoveryOf" -> AbiWords.hex(0, 0, 0, 0, 0);
      case "stakeTable" -> remoteSet(view.chain().remote());
      case "table" -> localSet(view.chain().validators());
      case "tableEnd" -> AbiWords.hex(TRUSTED_UNTIL);
      case "tableUpdate" ->
          AbiWords.hex(AbiWords.BYTES, TableUpdate.write(view.chain().validators(), TRUSTED_UNTIL));
      case "stream" ->
          isInbox
              ? AbiWords.hex(inbox.count(), inbox.sequence(), 1, inbox.acc())
              : AbiWords.hex(state.sent(), state.sentAcc());
      default -> {
        long _ = simulate(view, params);
        yield "0x";
      }
    };
  }

  /**
   * Simulates a delivery and returns the gas that it needs, or throws the error with which it
   * reverts.
   */
  static long simulate(EndpointView view, JsonNode params) throws RpcError {
    ModelDelivery delivery = ModelDelivery.decode(params.get(0).get("data").stringValue());
    long count = view.state(params.get(1)).inbox().count();
    if (params.size() > 2) {
      // The third parameter is a state override, with which the node simulates this delivery as if
      // all earlier entries had already been delivered.
      count = delivery.first() - 1;
    }
    int price = view.chain().rules().gasCostPercent();
    long gas = Long.decode(params.get(0).get("gas").stringValue());
    Optional<String> refusal = delivery.revertData(count, gas, price);
    if (refusal.isPresent()) {
      throw new RpcError("execution reverted", refusal.get());
    }
    Minimums minimums = view.chain().minimums();
    Optional<String> tooLow = minimums.gasRefusal(delivery, gas, view.chain().rules());
    if (tooLow.isPresent()) {
      throw new RpcError(tooLow.get());
    }
    return minimums.gas(delivery, view.chain().rules());
  }

  /**
   * Returns the content of the storage slot in which the Inbox keeps a stream's position, in hex.
   */
  static String slot(ModelState.Inbox inbox) {
    return AbiWords.hex(
        BigInteger.valueOf(inbox.count())
            .shiftLeft(COUNT_SHIFT)
            .add(BigInteger.valueOf(inbox.sequence()).shiftLeft(SEQUENCE_SHIFT)));
  }

  private static String remoteSet(StakeTable table) {
    List<Object> words = new ArrayList<>();
    words.addAll(List.of(4 * AbiWords.BYTES, (5 + table.size()) * AbiWords.BYTES));
    words.addAll(List.of(table.faultModel().u().units(), table.faultModel().r().units()));
    words.add(table.size());
    table.validators().forEach(validator -> words.add(validator.key()));
    words.add(table.size());
    table.validators().forEach(validator -> words.add(validator.stake().units()));
    return AbiWords.hex(words.toArray());
  }

  private static String localSet(StakeTable table) {
    List<Object> words = new ArrayList<>(List.of(3 * AbiWords.BYTES));
    words.addAll(List.of(table.faultModel().u().units(), table.faultModel().r().units()));
    words.add(table.size());
    for (int i = 0; i < table.size(); i++) {
      words.add((table.size() + 4 * i) * AbiWords.BYTES);
    }
    for (Validator validator : table.validators()) {
      words.addAll(List.of(validator.key(), validator.stake().units(), 3 * AbiWords.BYTES, 0));
    }
    return AbiWords.hex(words.toArray());
  }
}
