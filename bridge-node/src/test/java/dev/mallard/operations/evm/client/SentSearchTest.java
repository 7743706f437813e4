package dev.mallard.operations.evm.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.methods.response.Log;

/** Compares the decoder of {@code Sent} logs with the generated one. */
final class SentSearchTest {
  private static final BridgeAddress ANY = BridgeAddress.fromHex("0x" + "11".repeat(20));
  private static final ChainFile FILE =
      new ChainFile(new RsmId(5), URI.create("http://127.0.0.1"), ANY, ANY, ANY, ANY, 1, List.of());

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 32, 33})
  void decodesAsTheGeneratedWrapperDoes(int length) {
    Log log = log(Integer.toHexString(length));
    Outbox.SentEventResponse event = Outbox.getSentEventFromLog(log);
    OutboxEntry entry =
        new OutboxEntry(
            event.index.longValueExact(),
            Bytes.fromHexString(event.sender),
            Bytes.fromHexString(event.recipient),
            event.gasLimit.longValueExact(),
            event.flags.intValueExact(),
            event.deadline.longValue(),
            event.fee,
            Bytes.wrap(event.payload));

    assertEquals(
        new SentSearch.Sent(StreamId.parse("5-6"), entry, Hash32.of(event.acc), 9),
        SentSearch.read(FILE, log));
  }

  @ParameterizedTest
  @ValueSource(strings = {"41", "7fffffff"})
  void refusesAPayloadThatIsLongerThanTheData(String length) {
    Log log = log(length);
    assertThrows(IllegalArgumentException.class, () -> SentSearch.read(FILE, log));
  }

  private static Log log(String payloadLength) {
    Log log = new Log();
    log.setBlockNumber("0x9");
    log.setBlockHash(Hash32.ZERO.toHex());
    log.setTransactionHash(Hash32.ZERO.toHex());
    log.setTransactionIndex("0x0");
    log.setLogIndex("0x0");
    log.setAddress(ANY.toHex());
    log.setTopics(
        List.of(
            EventEncoder.encode(Outbox.SENT_EVENT),
            words("6"),
            words("7"),
            words("a1".repeat(20))));
    log.setData(
        words(
            "b2".repeat(20),
            "fffffffe",
            "1",
            "ff".repeat(8),
            "fd".repeat(12),
            "e0",
            "c3".repeat(32),
            payloadLength,
            "d4".repeat(32),
            "e5".repeat(32)));
    return log;
  }

  private static String words(String... values) {
    return Stream.of(values)
        .map(hex -> "0".repeat(64 - hex.length()) + hex)
        .collect(Collectors.joining("", "0x", ""));
  }
}
