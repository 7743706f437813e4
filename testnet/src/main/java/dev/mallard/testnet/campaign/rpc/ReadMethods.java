package dev.mallard.testnet.campaign.rpc;

import dev.mallard.chain.BlockHead;
import dev.mallard.testnet.campaign.chain.AbiWords;
import dev.mallard.testnet.campaign.chain.ModelBlock;
import dev.mallard.testnet.campaign.chain.ModelLog;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Serves the JSON-RPC methods that read blocks, logs and state. */
final class ReadMethods {

  private static final String BALANCE = "0x" + BigInteger.TEN.pow(24).toString(16);
  private static final long OTHER_CHAIN_ID = 7_999;

  private ReadMethods() {}

  static @Nullable Object serve(EndpointView view, String method, JsonNode params, int logRangeMax)
      throws RpcError {
    return switch (method) {
      case "eth_chainId" -> {
        view.requireWorking(Part.CHAIN_ID);
        boolean isWrong = view.variant(Part.CHAIN_ID, 3) >= 0;
        yield quantity(isWrong ? OTHER_CHAIN_ID : view.chain().validators().rsm().value());
      }
      case "eth_blockNumber" -> quantity(view.latestNumber());
      case "eth_getBlockByNumber", "eth_getBlockByHash" -> header(view, params.get(0));
      case "eth_getLogs" -> logs(view, params.get(0), logRangeMax);
      case "eth_call" -> ContractCalls.call(view, params);
      case "eth_estimateGas" -> quantity(ContractCalls.simulate(view, params));
      case "eth_getStorageAt" -> ContractCalls.slot(view.state(params.get(2)).inbox());
      case "eth_getCode" -> ContractCalls.CODE;
      case "eth_getBalance" -> BALANCE;
      case "eth_maxPriorityFeePerGas" -> quantity(view.chain().rules().tipMin());
      case "eth_gasPrice" ->
          quantity(
              Math.max(
                  view.chain().rules().baseFee() + view.chain().rules().tipMin(),
                  view.chain().minimums().announcedPrice()));
      default -> throw new IllegalArgumentException("the model chain does not implement " + method);
    };
  }

  static String quantity(long number) {
    return "0x" + Long.toHexString(number);
  }

  private static @Nullable Object header(EndpointView view, JsonNode name) throws RpcError {
    Optional<BlockHead> found = view.header(name);
    if (found.isEmpty()) {
      return null;
    }
    BlockHead head = found.get();
    ModelBlock block = view.block(name).orElseThrow();
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("number", quantity(head.ref().number()));
    fields.put("hash", head.ref().hash().toHex());
    fields.put("parentHash", head.parentHash().toHex());
    fields.put("timestamp", quantity(head.timestampSeconds()));
    fields.put("gasLimit", quantity(block.gasLimit()));
    if (block.baseFee() > 0) {
      fields.put("baseFeePerGas", quantity(block.baseFee()));
    }
    return fields;
  }

  private static List<Object> logs(EndpointView view, JsonNode filter, int rangeMax)
      throws RpcError {
    view.requireWorking(Part.LOGS);
    long from;
    long to;
    if (filter.has("blockHash")) {
      from = view.block(filter).orElseThrow(() -> new RpcError("unknown block")).number();
      to = from;
    } else {
      from = Long.decode(filter.get("fromBlock").stringValue());
      to = Long.decode(filter.get("toBlock").stringValue());
    }
    if (to - from >= rangeMax) {
      throw new RpcError("the query exceeds your plan");
    }
    int faultVariant = view.variant(Part.LOGS, 4);
    List<Object> found = new ArrayList<>();
    long last = Math.min(to, view.heightOf(Part.LOGS));
    for (long number = from; number <= last && faultVariant != 0; number++) {
      if (view.retention().skipsLogs(number)) {
        continue;
      }
      ModelBlock block = view.block(number).orElseThrow();
      for (int i = 0; i < block.logs().size(); i++) {
        if (matches(block.logs().get(i), filter)) {
          found.add(log(block, i, faultVariant == 1));
        }
      }
    }
    if (faultVariant == 2 && !found.isEmpty()) {
      found.removeLast();
    } else if (faultVariant == 3 && !found.isEmpty()) {
      found.add(found.getFirst());
    }
    return found;
  }

  private static boolean matches(ModelLog log, JsonNode filter) {
    if (!isAmong(log.contract().toHex(), filter.get("address"))) {
      return false;
    }
    JsonNode topics = filter.get("topics");
    for (int i = 0; i < topics.size(); i++) {
      if (!isAmong(log.topics().get(i), topics.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAmong(String value, JsonNode wanted) {
    return (wanted.isArray() ? wanted.valueStream() : Stream.of(wanted))
        .anyMatch(one -> one.stringValue().equals(value));
  }

  /**
   * Returns a log in its JSON-RPC form. If {@code isCorrupt} is set, one bit of the second data
   * word is flipped.
   */
  private static Object log(ModelBlock block, int index, boolean isCorrupt) {
    ModelLog log = block.logs().get(index);
    char[] data = log.data().toCharArray();
    int digit = 1 + 4 * AbiWords.BYTES;
    if (isCorrupt) {
      data[digit] = Character.forDigit(Character.digit(data[digit], 16) ^ 1, 16);
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("address", log.contract().toHex());
    fields.put("topics", log.topics());
    fields.put("data", new String(data));
    fields.put("blockNumber", quantity(block.number()));
    fields.put("blockHash", block.head().ref().hash().toHex());
    fields.put("transactionHash", log.transaction().toHex());
    fields.put("logIndex", quantity(index));
    return fields;
  }
}
