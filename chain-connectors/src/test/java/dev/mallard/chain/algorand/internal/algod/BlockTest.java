package dev.mallard.chain.algorand.internal.algod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/** Tampers with blocks that a real algod made. */
final class BlockTest {
  @Test
  void noChangedBitYieldsOtherContentUnderTheSameHash() throws IOException {
    byte[] response = withInnerCall();
    Block original = Block.parse(response);
    int refused = 0;
    int rehashed = 0;
    for (int bit = 0; bit < response.length * 8; bit++) {
      byte[] changed = response.clone();
      changed[bit / 8] ^= (byte) (1 << (bit % 8));
      try {
        Block block = Block.parse(changed);
        if (block.hash().equals(original.hash())) {
          assertEquals(original, block, "bit " + bit);
        } else {
          assertEquals(original.transactions(), block.transactions(), "bit " + bit);
          rehashed++;
        }
      } catch (IllegalArgumentException e) {
        refused++;
      }
    }
    assertTrue(
        refused > 0 && rehashed > 0, refused + " refused, " + rehashed + " with another hash");
  }

  @Test
  void transactionsCannotBeDroppedRepeatedOrReordered() throws IOException {
    MsgpackMap block = fields(recorded(each -> each.transactions().size() == 3));
    List<MsgpackValue> all = block.get("txns").list(Function.identity());
    List<MsgpackValue> repeated = new ArrayList<>(all);
    repeated.add(all.getLast());
    assertEquals(3, parse(block.withList("txns", all, Function.identity())).transactions().size());
    for (List<MsgpackValue> changed :
        List.of(List.<MsgpackValue>of(), all.subList(0, 2), all.reversed(), repeated)) {
      String message =
          assertThrows(
                  IllegalArgumentException.class,
                  () -> parse(block.withList("txns", changed, Function.identity())))
              .getMessage();
      assertTrue(message.contains("do not match"), message);
    }
  }

  @Test
  void aBlockCannotPassAsEmptyOrAsGenesisUnderItsHash() throws IOException {
    MsgpackMap block = fields(withInnerCall());
    assertNotEquals(parse(block).hash(), parse(block.without("txns").without("txn")).hash());
    assertNotEquals(parse(block).hash(), parse(block.without("txns").without("rnd")).hash());
  }

  @Test
  void everyTruncationIsRefused() throws IOException {
    byte[] response = withInnerCall();
    for (int size = 0; size < response.length; size++) {
      byte[] start = Arrays.copyOf(response, size);
      assertThrows(IllegalArgumentException.class, () -> Block.parse(start));
    }
  }

  @Test
  void theClientRefusesAChangedInnerArgument() throws IOException {
    long round = Block.parse(withInnerCall()).round();
    String payload = AlgodScenario.PAYLOAD.toUnprefixedHexString();
    try (RecordedAlgod server = RecordedAlgod.replay(AlgodScenario.RECORDING)) {
      server.step("binaryLogsAndInnerArgumentsKeepTheirBytes");
      assertEquals(round, server.client().block(round).round());
      // The inner transaction precedes its caller in the encoding.
      server.tamper((path, body) ->
          Bytes.fromHexString(body.toHexString().replaceFirst(payload, "00".repeat(8))));
      String message =
          assertThrows(AlgodException.Malformed.class, () -> server.client().block(round))
              .getMessage();
      assertTrue(message.contains("do not match"), message);
    }
  }

  @Test
  void aReplayFailsOnARequestThatWasNotRecorded() throws IOException {
    RecordedAlgod server = RecordedAlgod.replay(AlgodScenario.RECORDING);
    assertThrows(AlgodException.Unreachable.class, () -> server.client().block(123_456));
    assertThrows(AssertionError.class, server::close);
  }

  @Test
  void theFuzzTargetAcceptsItsSeeds() throws IOException {
    List<byte[]> seeds = AlgodResponseFuzzer.seeds();
    assertTrue(seeds.size() >= 3);
    seeds.forEach(AlgodResponseFuzzer::fuzzerTestOneInput);
  }

  private static byte[] withInnerCall() throws IOException {
    return recorded(block ->
        block.transactions().stream().anyMatch(each -> !each.transaction().inner().isEmpty()));
  }

  private static byte[] recorded(Predicate<Block> condition) throws IOException {
    return Recording.load(AlgodScenario.RECORDING).exchanges().stream()
        .filter(
            each -> each.status() == 200 && each.request().path().matches("/v2/blocks/\\d+\\?.*"))
        .map(each -> each.bytes().toArray())
        .filter(response -> condition.test(Block.parse(response)))
        .findFirst()
        .orElseThrow();
  }

  private static MsgpackMap fields(byte[] response) {
    return MsgpackValue.parse(response).map().get("block").map();
  }

  private static Block parse(MsgpackMap block) {
    return Block.parse(MsgpackMap.EMPTY.with("block", block).encoded().toArray());
  }
}
