package dev.mallard.chain.evm.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.internal.abi.AbiFuzzer;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.abi.InboxSlots;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.JsonRpcWire;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.TransactionReader;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.tuweni.bytes.Bytes;

/**
 * Checks that any RPC response decodes to a value or causes an endpoint fault, and never another
 * exception ([G-4]).
 */
final class UntrustedResponsePropertyTest {
  private static final BridgeAddress CONTRACT = TestBridge.OTHER_ADDRESS;
  private static final String LOG =
      ("[{'address':'%s','topics':['%s','%s','%s','%s'],'data':'0x%s','blockNumber':'0x7',"
              + "'blockHash':'%s','transactionHash':'%s','logIndex':'0x1','removed':false}]")
          .replace('\'', '"');

  private final JsonRpcWire wire = new JsonRpcWire();

  /**
   * Runs the decoding step, and fails if it throws anything but an endpoint fault with a message.
   */
  private static void assertNoCrash(Decoding decoding) {
    try {
      decoding.run();
    } catch (EndpointFaultException expected) {
      assertEquals(false, String.valueOf(expected.getMessage()).isEmpty());
    }
  }

  private interface Decoding {
    void run() throws EndpointFaultException;
  }

  @Property(tries = 2000)
  @Tag("G-4")
  void arbitraryBytesCauseNoCrash(
      @ForAll @Size(max = 200) byte[] body, @ForAll @IntRange(min = 1, max = 3) int calls) {
    assertNoCrash(() -> wire.decode(body, calls));
  }

  @Property(tries = 2000)
  @Tag("G-4")
  void jsonOfAnyShapeCausesNoCrash(@ForAll @From("json") String body) {
    assertNoCrash(() -> wire.decode(body.getBytes(StandardCharsets.UTF_8), 1));
    assertNoCrash(() -> wire.decode(("[" + body + "]").getBytes(StandardCharsets.UTF_8), 1));
    RpcResponse response = parseResponse(body);
    assertNoCrash(() -> BlockReader.head(response, "x"));
    assertNoCrash(
        () -> LogFilter.of(CONTRACT, List.of(BridgeAbi.SENT)).and(Hash32.ZERO).read(response));
    assertNoCrash(() -> TransactionReader.transaction(response, Hash32.ZERO));
    assertNoCrash(() -> TransactionReader.receipt(response, Hash32.ZERO));
    assertNoCrash(() -> InboxSlots.read(new RsmId(1), response));
    assertNoCrash(() -> GasPrice.read(List.of(response, response, response)));
  }

  @Provide
  Arbitrary<String> json() {
    Arbitrary<String> leaf =
        Arbitraries.of(
            "null",
            "true",
            "-1",
            "1e999",
            "99999999999999999999",
            "\"\"",
            "\"0x\"",
            "\"0x1\"",
            "\"0xzz\"",
            "\"0x" + "f".repeat(64) + "\"",
            "\"0x" + "f".repeat(70) + "\"",
            "[]",
            "{}");
    Arbitrary<String> key =
        Arbitraries.of(
            "id",
            "result",
            "error",
            "code",
            "message",
            "data",
            "number",
            "hash",
            "parentHash",
            "timestamp",
            "topics",
            "address",
            "blockNumber",
            "blockHash",
            "logIndex",
            "removed",
            "transactionHash",
            "baseFeePerGas");
    return Arbitraries.recursive(
        () -> leaf,
        inner -> {
          Arbitrary<String> field =
              net.jqwik.api.Combinators.combine(key, inner).as((k, v) -> "\"" + k + "\":" + v);
          Arbitrary<String> object =
              field.list().ofMaxSize(9).map(fields -> "{" + String.join(",", fields) + "}");
          Arbitrary<String> list =
              inner.list().ofMaxSize(3).map(items -> "[" + String.join(",", items) + "]");
          return Arbitraries.oneOf(object, list);
        },
        0,
        3);
  }

  private RpcResponse parseResponse(String result) {
    try {
      byte[] body = ("{\"id\":0,\"result\":" + result + "}").getBytes(StandardCharsets.UTF_8);
      return wire.decode(body, 1).getFirst();
    } catch (EndpointFaultException e) {
      return new RpcResponse.Failure(0, "", "");
    }
  }

  @Property(tries = 2000)
  @Tag("G-4")
  void arbitraryAbiDataCausesNoCrash(
      @ForAll @Size(max = 320) byte[] data, @ForAll @IntRange(max = 12) int word) {
    AbiReader reader = new AbiReader(data);
    assertNoCrash(() -> reader.dynamicBytes(word));
    assertNoCrash(() -> AbiFuzzer.readArray(reader, word, each -> each.address(0)));
    assertNoCrash(() -> AbiFuzzer.readArray(reader, word, each -> each.unsigned(0, 96)));
    assertNoCrash(() -> reader.hash(word));
    assertNoCrash(() -> reader.bool(word));
  }

  @Property(tries = 2000)
  @Tag("G-4")
  void arbitraryAbiOffsetsAndLengthsCauseNoCrash(
      @ForAll @Size(min = 7, max = 12) List<@From("words") String> words) {
    String data = String.join("", words);
    String log =
        String.format(
            Locale.ROOT,
            LOG,
            CONTRACT,
            BridgeAbi.SENT,
            Hash32.ZERO,
            Hash32.ZERO,
            Hash32.ZERO,
            data,
            Hash32.ZERO,
            Hash32.ZERO);
    RpcResponse response = parseResponse(log);
    assertNoCrash(() -> {
      for (LogRecord record :
          LogFilter.of(CONTRACT, List.of(BridgeAbi.SENT)).and(Hash32.ZERO).read(response)) {
        SentLog.read(record);
      }
    });
    AbiReader reader = new AbiReader(Bytes.fromHexString(data).toArray());
    for (int word = 0; word < words.size(); word++) {
      int at = word;
      assertNoCrash(() -> reader.dynamicBytes(at));
      assertNoCrash(() -> AbiFuzzer.readArray(reader, at, each -> each.address(0)));
      assertNoCrash(() -> AbiFuzzer.readArray(reader, at, each -> each.unsigned(0, 96)));
    }
  }

  @Provide
  Arbitrary<String> words() {
    return Arbitraries.of(
            0L,
            1L,
            2L,
            31L,
            32L,
            64L,
            96L,
            160L,
            224L,
            256L,
            383L,
            384L,
            0x7fffffffL,
            0x80000000L,
            0xffffffffL,
            Long.MAX_VALUE,
            -1L)
        .map(value -> String.format(Locale.ROOT, "%064x", value));
  }

  @Property(tries = 20)
  void deepNestingCausesNoStackOverflow(@ForAll @IntRange(min = 400, max = 100_000) int depth) {
    byte[] body = ("{\"id\":0,\"result\":" + "[".repeat(depth)).getBytes(StandardCharsets.UTF_8);
    assertThrows(EndpointFaultException.class, () -> wire.decode(body, 1));
  }
}
