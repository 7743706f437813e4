package dev.mallard.chain.evm.internal.abi;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.Selectors;
import dev.mallard.chain.evm.internal.contracts.InboxEventDecoder;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Fuzzes the ABI decoders: data from an endpoint must either decode or be rejected with an {@link
 * EndpointFaultException}.
 */
public final class AbiFuzzer {
  private static final int WORD_BYTES = 32;
  private static final BlockHead HEAD = new BlockHead(new BlockRef(1, Hash32.ZERO), Hash32.ZERO, 1);
  private static final Hash32 ONE = Hash32.of(words(1));
  private static final ContractErrors ERRORS = new ContractErrors();

  private interface Decoder {
    Object of(byte[] data) throws EndpointFaultException;
  }

  private static final List<Decoder> DECODERS = decoders();

  private AbiFuzzer() {}

  private static List<Decoder> decoders() {
    List<Decoder> all = new ArrayList<>();
    all.add(data -> SentLog.read(log(BridgeAbi.SENT, data)));
    all.add(data ->
        PayoutReader.ofBridge(new RsmId(1), BridgeAddress.ZERO)
            .waiting(1)
            .decoder()
            .from(new AbiReader(data)));
    for (PayoutEvent.Kind kind : PayoutEvent.Kind.values()) {
      all.add(data -> PayoutEvent.decode(log(kind.topic(), data), List.of()));
    }
    all.add(data ->
        new StakeRegistryReader(BridgeAddress.ZERO)
            .registry(new RsmId(1), new Epoch(1))
            .decoder()
            .from(new AbiReader(data)));
    all.add(data -> readArray(new AbiReader(data), 0, word -> word.address(0)));
    all.add(data -> readArray(new AbiReader(data), 1, word -> word.unsigned(0, 96)));
    for (Hash32 event : InboxEventDecoder.EVENTS) {
      all.add(data -> InboxEventDecoder.decode(log(event, data), HEAD));
    }
    return List.copyOf(all);
  }

  /**
   * Returns the seed corpus: a {@code Sent} event, a {@code Delivered} event, an {@code
   * AnswerReceived} event, a validator set and two revert reasons.
   */
  public static List<byte[]> seeds() {
    return List.of(
        words(7, 90_000, 1, 0, 5, 224, 9, 2, 0),
        words(1, 1, 1, 9, 7, 192, 0),
        words(1, 128, 1, 4, 0),
        words(96, 1, 1, 1, 32, 7, 4, 96, 0),
        revert("Error(string)", words(32, 3, 0)),
        revert("NotReady(uint256)", words(1_800_000_000)));
  }

  /** Decodes the input as each kind of event, as a validator set and as a revert reason. */
  public static void fuzzerTestOneInput(byte[] input) {
    for (Decoder decoder : DECODERS) {
      try {
        var _ = decoder.of(input);
      } catch (EndpointFaultException refused) {
        // This is the only exception that a decoder may throw.
      }
    }
    assertTrue(ERRORS.explain(input).chars().noneMatch(Character::isISOControl));
  }

  public static List<Object> readArray(AbiReader reader, int word, RpcPool.Decoder<Object> element)
      throws EndpointFaultException {
    List<Object> values = new ArrayList<>();
    for (AbiReader each : reader.array(word)) {
      values.add(element.from(each));
    }
    return values;
  }

  private static LogRecord log(Hash32 event, byte[] data) {
    return new LogRecord(
        HEAD.ref(),
        Hash32.ZERO,
        0,
        0,
        BridgeAddress.ZERO,
        List.of(event, ONE, ONE, ONE),
        new AbiReader(data));
  }

  private static byte[] revert(String error, byte[] arguments) {
    return Bytes.concatenate(Bytes.fromHexString(Selectors.of(error)), Bytes.wrap(arguments))
        .toArray();
  }

  private static byte[] words(long... numbers) {
    ByteBuffer words = ByteBuffer.allocate(numbers.length * WORD_BYTES);
    for (int i = 0; i < numbers.length; i++) {
      words.putLong((i + 1) * WORD_BYTES - Long.BYTES, numbers[i]);
    }
    return words.array();
  }
}
