package dev.mallard.chain.evm.internal.registry;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.stake.BridgeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.rlp.RLP;
import org.apache.tuweni.rlp.RLPException;
import org.apache.tuweni.rlp.RLPReader;

/** Rebuilds a QBFT block header, in the form that its hash covers, from a JSON-RPC block. */
final class QbftHeaderCodec {
  /** The header's fields in order. Hard forks from London on have added those after the nonce. */
  private static final List<String> FIELDS =
      List.of(
          "parentHash",
          "sha3Uncles",
          "miner",
          "stateRoot",
          "transactionsRoot",
          "receiptsRoot",
          "logsBloom",
          "difficulty",
          "number",
          "gasLimit",
          "gasUsed",
          "timestamp",
          "extraData",
          "mixHash",
          "nonce",
          "baseFeePerGas",
          "withdrawalsRoot",
          "blobGasUsed",
          "excessBlobGas",
          "parentBeaconBlockRoot",
          "requestsHash",
          "blockAccessListHash",
          "slotNumber");

  /** Besu's JSON names of header fields, where they differ from the standard ones. */
  private static final Map<String, String> BESU_NAMES = Map.of("blockAccessListHash", "balHash");

  private static final int REQUIRED_FIELDS = FIELDS.indexOf("nonce") + 1;
  private static final Set<String> QUANTITIES =
      Set.of(
          "difficulty",
          "number",
          "gasLimit",
          "gasUsed",
          "timestamp",
          "baseFeePerGas",
          "blobGasUsed",
          "excessBlobGas",
          "slotNumber");

  private QbftHeaderCodec() {}

  /**
   * A QBFT block's extra data.
   *
   * @param unsealed its encoding with round 0 and no commit seals, which is what the hash covers
   */
  private record ExtraData(List<Bytes> validators, Bytes unsealed) {}

  /** Returns the header, or empty if the block's hash is not that of a QBFT header. */
  static Optional<QbftHeader> decode(RpcObject block) throws EndpointFaultException {
    Optional<ExtraData> extra =
        block.has("extraData")
            ? extraData(Bytes.wrap(block.field("extraData").asData()))
            : Optional.empty();
    if (extra.isEmpty()) {
      return Optional.empty();
    }
    List<Bytes> values = new ArrayList<>();
    List<String> present =
        FIELDS.stream()
            .map(field -> block.has(field) ? field : BESU_NAMES.getOrDefault(field, field))
            .takeWhile(block::has)
            .toList();
    for (String field : present) {
      values.add(field.equals("extraData") ? extra.get().unsealed() : value(block, field));
      // A chain node may report a later fork's field that the real header lacks. So the hash is
      // tried after each optional field, until it matches the block's hash.
      if (values.size() >= REQUIRED_FIELDS) {
        Bytes encoded = RLP.encodeList(list -> values.forEach(list::writeValue));
        if (KeccakAccumulator.keccak(encoded.toArray()).equals(block.hash("hash"))) {
          Set<BridgeAddress> validators =
              extra.get().validators().stream()
                  .map(address -> BridgeAddress.of(address.toArray()))
                  .collect(Collectors.toSet());
          return Optional.of(
              new QbftHeader(
                  block.number("number"), block.field("miner").asAddress(), validators, encoded));
        }
      }
    }
    return Optional.empty();
  }

  private static Bytes value(RpcObject block, String field) throws EndpointFaultException {
    return QUANTITIES.contains(field)
        ? Bytes.wrap(block.field(field).asQuantity().toByteArray()).trimLeadingZeros()
        : Bytes.wrap(block.field(field).asData());
  }

  private static Optional<ExtraData> extraData(Bytes data) {
    try {
      return Optional.of(RLP.decodeList(data, QbftHeaderCodec::readExtraData))
          .filter(extra ->
              extra.validators().stream()
                  .allMatch(address -> address.size() == BridgeAddress.ADDRESS_BYTES));
    } catch (RLPException | IllegalArgumentException | IndexOutOfBoundsException notQbft) {
      return Optional.empty();
    }
  }

  /** Reads the list of vanity bytes, validators, vote, round and commit seals. */
  private static ExtraData readExtraData(RLPReader fields) {
    Bytes vanity = fields.readValue();
    List<Bytes> validators = fields.readListContents(RLPReader::readValue);
    // The vote stays encoded, because Besu and GoQuorum write a vote for removal differently.
    Bytes vote = fields.readList(RLPReader::readRemaining);
    Bytes unsealed =
        RLP.encodeList(list -> {
          list.writeValue(vanity);
          list.writeList(addresses -> validators.forEach(addresses::writeValue));
          list.writeList(contents -> contents.writeRLP(vote));
          list.writeInt(0);
          list.writeList(seals -> {});
        });
    return new ExtraData(validators, unsealed);
  }
}
