package dev.mallard.chain.evm.internal.registry;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.stake.BridgeAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.rlp.RLP;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Provides JSON-RPC blocks of QBFT chains: those recorded from GoQuorum, and generated ones. */
final class QbftBlocks {
  static final JsonNode HEADERS = recorded("goquorum-headers.json");
  static final JsonNode CONTRACT = recorded("goquorum-contract.json");
  static final Bytes NO_VOTE = Bytes.of(0xc0);

  private QbftBlocks() {}

  private static JsonNode recorded(String file) {
    return JsonMapper.shared().readTree(Path.of("../contracts-abi/src/test/recorded", file));
  }

  /** Returns a copy of the first recorded block, which holds a vote. */
  static ObjectNode firstRecorded() {
    return (ObjectNode) HEADERS.get("blocks").get(0).deepCopy();
  }

  /** Returns the address of a generated block's validator. The numbers start at 1. */
  static BridgeAddress validator(int number) {
    return BridgeAddress.fromHex(String.format(Locale.ROOT, "0x%040x", number));
  }

  static Set<BridgeAddress> validators(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(QbftBlocks::validator)
        .collect(Collectors.toSet());
  }

  /** Returns a block of round 0 without a vote, in the format from before London. */
  static ObjectNode block(long number, int proposer, int validatorCount) {
    return block(number, proposer, validatorCount, NO_VOTE, 0, List.of());
  }

  /**
   * Returns a sealed block with the hash that QBFT gives it.
   *
   * @param vote the vote in RLP
   * @param forkValues the header's values after the nonce. The caller adds their JSON fields
   */
  static ObjectNode block(
      long number,
      int proposer,
      int validatorCount,
      Bytes vote,
      int round,
      List<Bytes> forkValues) {
    ObjectNode block = firstRecorded().put("number", RpcCall.quantity(number));
    return seal(block, proposer, validatorCount, vote, round, forkValues);
  }

  /** Turns another chain's block into a QBFT block, in place. */
  static void convert(ObjectNode block, int proposer, int validatorCount) {
    seal(block, proposer, validatorCount, NO_VOTE, 0, List.of());
  }

  private static ObjectNode seal(
      ObjectNode block,
      int proposer,
      int validatorCount,
      Bytes vote,
      int round,
      List<Bytes> forkValues) {
    Bytes sealed = extraData(validatorCount, vote, round, List.of(Bytes.repeat((byte) 7, 65)));
    block.put("miner", validator(proposer).toHex()).put("extraData", sealed.toHexString());
    Bytes header =
        RLP.encodeList(fields -> {
          List.of("parentHash", "sha3Uncles", "miner", "stateRoot", "transactionsRoot")
              .forEach(field -> fields.writeValue(data(block, field)));
          List.of("receiptsRoot", "logsBloom")
              .forEach(field -> fields.writeValue(data(block, field)));
          List.of("difficulty", "number", "gasLimit", "gasUsed", "timestamp")
              .forEach(field -> fields.writeLong(Long.decode(block.get(field).stringValue())));
          fields.writeValue(extraData(validatorCount, vote, 0, List.of()));
          fields.writeValue(data(block, "mixHash"));
          fields.writeValue(data(block, "nonce"));
          forkValues.forEach(fields::writeValue);
        });
    return block.put("hash", KeccakAccumulator.keccak(header.toArray()).toHex());
  }

  private static Bytes extraData(int validatorCount, Bytes vote, int round, List<Bytes> seals) {
    return RLP.encodeList(fields -> {
      fields.writeValue(Bytes.repeat((byte) 0, 32));
      fields.writeList(list ->
          IntStream.rangeClosed(1, validatorCount)
              .forEach(i -> list.writeValue(Bytes.fromHexString(validator(i).toHex()))));
      fields.writeRLP(vote);
      fields.writeInt(round);
      fields.writeList(list -> seals.forEach(list::writeValue));
    });
  }

  static Bytes data(JsonNode block, String field) {
    return Bytes.fromHexString(block.get(field).stringValue());
  }
}
