package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.registry.QbftBlocks.CONTRACT;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.HEADERS;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.NO_VOTE;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.block;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.firstRecorded;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.validator;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.validators;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.stake.BridgeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@Tag("EPOCH-10")
final class QbftHeaderCodecTest {
  private static Optional<QbftHeader> decode(JsonNode block) throws EndpointFaultException {
    return QbftHeaderCodec.decode(new RpcObject(block));
  }

  private static Optional<QbftHeader> decodeWithExtraData(Bytes data)
      throws EndpointFaultException {
    return decode(firstRecorded().put("extraData", data.toHexString()));
  }

  private static BridgeAddress address(JsonNode hex) {
    return BridgeAddress.fromHex(hex.stringValue());
  }

  private static void assertDecodes(JsonNode block, Set<BridgeAddress> validators)
      throws EndpointFaultException {
    QbftHeader header = decode(block).orElseThrow();
    assertEquals(
        block.get("hash").stringValue(),
        KeccakAccumulator.keccak(header.encoded().toArray()).toHex());
    assertEquals(address(block.get("miner")), header.proposer());
    assertEquals(validators, header.validators());
  }

  @Test
  void recordedBlocksGiveTheRecordedEncodings() throws Exception {
    Set<BridgeAddress> listed = new HashSet<>();
    HEADERS.get("validators").forEach(hex -> listed.add(address(hex)));
    for (int i = 0; i < 8; i++) {
      if (i == 4) {
        listed.remove(address(HEADERS.get("votedOut")));
      }
      JsonNode block = HEADERS.get("blocks").get(i);
      Bytes encoded = Bytes.fromHexString(HEADERS.get("headers").get(i).stringValue());
      assertEquals(
          Optional.of(new QbftHeader(171 + i, address(block.get("miner")), listed, encoded)),
          decode(block));
    }
  }

  @Test
  void aChainWithAValidatorContractListsNoValidators() throws Exception {
    assertDecodes(CONTRACT.get("block"), Set.of());
  }

  @Test
  void aBesuBlockWithABaseFeeAndALaterRoundDecodes() throws Exception {
    assertDecodes(
        block(9, 2, 4, NO_VOTE, 3, List.of(Bytes.of(0x80))).put("baseFeePerGas", "0x80"),
        validators(4));
    assertDecodes(
        block(9, 2, 4, NO_VOTE, 300, List.of(Bytes.EMPTY)).put("baseFeePerGas", "0x0"),
        validators(4));
  }

  @Test
  void everyEncodingOfAVoteIsKept() throws Exception {
    for (String value : List.of("00", "80", "81ff")) {
      Bytes contents = Bytes.fromHexString("94" + validator(3).toHex().substring(2) + value);
      Bytes vote = Bytes.concatenate(Bytes.of(0xc0 + contents.size()), contents);
      assertDecodes(block(9, 2, 4, vote, 1, List.of()), validators(4));
    }
  }

  @Test
  void theFieldsOfLaterForksAreEncodedInOrder() throws Exception {
    Bytes withdrawals = Bytes.repeat((byte) 1, 32);
    Bytes beacon = Bytes.repeat((byte) 0, 32);
    Bytes requests = Bytes.repeat((byte) 2, 32);
    List<Bytes> values =
        List.of(Bytes.of(7), withdrawals, Bytes.EMPTY, Bytes.of(5), beacon, requests);
    assertDecodes(
        block(9, 2, 4, NO_VOTE, 0, values)
            .put("baseFeePerGas", "0x7")
            .put("withdrawalsRoot", withdrawals.toHexString())
            .put("blobGasUsed", "0x0")
            .put("excessBlobGas", "0x5")
            .put("parentBeaconBlockRoot", beacon.toHexString())
            .put("requestsHash", requests.toHexString()),
        validators(4));
  }

  @Test
  void amsterdamsFieldsAreEncodedUnderEitherName() throws Exception {
    Bytes root = Bytes.repeat((byte) 1, 32);
    List<Bytes> values =
        List.of(Bytes.of(7), root, Bytes.EMPTY, Bytes.EMPTY, root, root, root, Bytes.of(9));
    for (String accessList : List.of("blockAccessListHash", "balHash")) {
      assertDecodes(
          block(9, 2, 4, NO_VOTE, 0, values)
              .put("baseFeePerGas", "0x7")
              .put("withdrawalsRoot", root.toHexString())
              .put("blobGasUsed", "0x0")
              .put("excessBlobGas", "0x0")
              .put("parentBeaconBlockRoot", root.toHexString())
              .put("requestsHash", root.toHexString())
              .put(accessList, root.toHexString())
              .put("slotNumber", "0x9"),
          validators(4));
    }
  }

  @Test
  void aReportedFieldThatTheHeaderLacksIsLeftOut() throws Exception {
    assertEquals(
        decode(firstRecorded()).orElseThrow(),
        decode(firstRecorded().put("baseFeePerGas", "0x0")).orElseThrow());
  }

  @Test
  void aBlockOfAnotherConsensusProtocolIsNotDecoded() throws Exception {
    Bytes clique = Bytes.repeat((byte) 0, 32 + 65);
    Bytes gethVersion = Bytes.fromHexString("d883010a03846765746888676f312e32362e38856c696e7578");
    for (Bytes data : List.of(Bytes.EMPTY, clique, gethVersion)) {
      assertEquals(Optional.empty(), decodeWithExtraData(data));
    }
    assertEquals(Optional.empty(), decode(firstRecorded().without("extraData")));
  }

  @Test
  void aBlockWithAChangedOrMissingFieldIsNotDecoded() throws Exception {
    String fields =
        "hash parentHash sha3Uncles miner stateRoot transactionsRoot receiptsRoot logsBloom"
            + " difficulty number gasLimit gasUsed timestamp mixHash nonce";
    for (String field : fields.split(" ", -1)) {
      ObjectNode block = firstRecorded();
      String value = block.get(field).stringValue();
      block.put(field, value.substring(0, value.length() - 1) + (value.endsWith("1") ? "2" : "1"));
      assertEquals(Optional.empty(), decode(block), field);
    }
    assertEquals(Optional.empty(), decode(firstRecorded().without("mixHash")));
  }

  @Test
  void aBlockWithAChangedValidatorIsNotDecoded() throws Exception {
    String listed = HEADERS.get("validators").get(0).stringValue().substring(2);
    String data = firstRecorded().get("extraData").stringValue();
    Bytes changed = Bytes.fromHexString(data.replace(listed, "11".repeat(20)));
    assertEquals(Optional.empty(), decodeWithExtraData(changed));
  }

  @Test
  void aMalformedFieldIsAnEndpointFault() {
    assertThrows(EndpointFaultException.class, () -> decode(firstRecorded().put("number", 171)));
    assertThrows(
        EndpointFaultException.class, () -> decode(firstRecorded().put("extraData", "0xf")));
  }

  /** A length prefix may name more bytes than an array can hold, at any depth. */
  @Test
  void extraDataWithAHugeLengthIsNotDecoded() throws Exception {
    List<String> lengths = List.of("7fffffff", "7ffffffb", "80000000", "ffffffff", "ff".repeat(8));
    for (String length : lengths) {
      for (int base : List.of(0xb7, 0xf7)) {
        Bytes item =
            Bytes.fromHexString(
                String.format(Locale.ROOT, "%02x%s", base + length.length() / 2, length));
        Bytes secondField = list(Bytes.of(0x80), item);
        for (Bytes data :
            List.of(item, list(item), secondField, list(Bytes.of(0x80), list(item)))) {
          assertEquals(Optional.empty(), decodeWithExtraData(data), data.toHexString());
        }
      }
    }
  }

  /** Prefixes up to 55 bytes with the length of an RLP list. */
  private static Bytes list(Bytes... items) {
    Bytes contents = Bytes.concatenate(items);
    return Bytes.concatenate(Bytes.of(0xc0 + contents.size()), contents);
  }

  @Property(tries = 500)
  @net.jqwik.api.Tag("EPOCH-10")
  void arbitraryExtraDataIsNotDecoded(@ForAll @Size(max = 50) byte[] garbage) throws Exception {
    Bytes data = Bytes.wrap(garbage);
    for (Bytes each : List.of(data, list(data), list(Bytes.of(0x80, 0xc0), data))) {
      assertEquals(Optional.empty(), decodeWithExtraData(each));
    }
  }

  /** The hash does not cover the round and the seals, so a change there leaves the header as is. */
  @Property(tries = 500)
  @net.jqwik.api.Tag("EPOCH-10")
  void corruptExtraDataNeverGivesAnotherHeader(
      @ForAll @IntRange(max = 160) int position, @ForAll @Size(min = 1, max = 6) byte[] garbage)
      throws Exception {
    QbftHeader original = decode(firstRecorded()).orElseThrow();
    byte[] data = QbftBlocks.data(firstRecorded(), "extraData").toArray();
    System.arraycopy(garbage, 0, data, position, garbage.length);
    assertEquals(original, decodeWithExtraData(Bytes.wrap(data)).orElse(original));
  }
}
