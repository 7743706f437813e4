package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.FailureKind;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.generated.Uint64;

final class RegistryReaderTest {
  private static final String EPOCH = "eth_call:" + Selectors.of("epoch()");
  private static final String TABLE = "eth_call:" + Selectors.of("table(uint64)");
  private static final String BLOCK = "2a".repeat(32);

  @AutoClose private final FakeChainRpc rpc = new FakeChainRpc();
  private final RegistryReader reader =
      new RegistryReader(new RsmId(31337), Registries.key(99), List.of(rpc.url()));

  RegistryReaderTest() throws IOException {}

  @BeforeEach
  void stubHealthyChain() {
    stubHealthyChain(rpc);
  }

  private static void stubHealthyChain(FakeChainRpc rpc) {
    rpc.result("eth_chainId", "\"0x7a69\"");
    rpc.result(
        "eth_getBlockByNumber",
        "{'number':'0x2a','hash':'0xHASH','parentHash':'0xHASH','timestamp':'0x1'}"
            .replace('\'', '"')
            .replace("HASH", BLOCK));
    rpc.result(EPOCH, quoted(FunctionEncoder.encodeConstructor(List.of(new Uint64(3)))));
    rpc.result(TABLE, quoted(EncodedRegistry.encoded(Registries.bft(40, 30, 20, 10))));
  }

  /** The server requires the credentials in its URL, so this also tests basic authentication. */
  @Test
  void readsTheTableThatTheContractHolds() throws IOException {
    assertEquals(Registries.bft(40, 30, 20, 10), reader.read());
    assertEquals(Stake.of(20), reader.read().table().stakeOf(2));
  }

  @Test
  void ordersValidatorsByKeyRegardlessOfRegistrationOrder() {
    Registry registry = Registries.bft(40, 30, 20, 10);
    assertEquals(
        registry,
        Registry.of(
            registry.table().rsm(),
            registry.table().epoch(),
            registry.entries().reversed(),
            registry.table().faultModel()));
  }

  @Test
  void readsEverythingAtOneFinalizedBlock() throws IOException {
    reader.read();
    rpc.requests().clear(); // An unchanged validator set needs no second response.
    reader.read();
    assertTrue(rpc.requests().getFirst().contains("\"finalized\""));
    List<String> calls = rpc.requests().stream().filter(r -> r.contains("eth_call")).toList();
    assertEquals(2, calls.size());
    assertTrue(calls.stream().allMatch(call -> call.contains(BLOCK)));
  }

  @Test
  void oneWrongResponseDoesNotChangeTheValidators() throws IOException {
    rpc.resultOnce(TABLE, quoted(EncodedRegistry.encoded(Registries.bft(1, 2))));
    assertEquals(Registries.bft(40, 30, 20, 10), reader.read());
    rpc.resultOnce(EPOCH, quoted(word(2)));
    assertEquals(Registries.bft(40, 30, 20, 10), reader.read());
  }

  @Test
  void oneWrongResponseDoesNotEndATrustingPeriod() throws IOException {
    String update = "eth_call:" + Selectors.of("tableUpdate(uint64)");
    String beforeLastByte = word(32) + word(17) + "00".repeat(16);
    rpc.result(update, quoted(beforeLastByte + "63" + "00".repeat(15)));
    rpc.resultOnce(update, quoted(beforeLastByte + "00".repeat(16)));
    assertEquals(99, reader.trustedUntil(Epoch.FIRST).orElseThrow().getEpochSecond());
  }

  @Test
  void readsAThousandValidators() throws IOException {
    Registry many = Registries.bft(new java.util.Random(7).longs(1000, 1, 1L << 50).toArray());
    rpc.result(TABLE, quoted(EncodedRegistry.encoded(many)));
    assertEquals(many, reader.read());
  }

  @Test
  void keepsTheTableWhenOneValidatorHasAnInvalidEndpoint() throws IOException {
    for (String invalid : List.of("", "no port", "x".repeat(5000), "\u001b[2J:1", "héte:1")) {
      rpc.result(TABLE, quoted(EncodedRegistry.encoded(Registries.bft(40, 30), invalid)));
      Registry registry = reader.read();
      assertTrue(registry.entry(0).address().isEmpty());
      assertEquals("127.0.0.1:7001", registry.entry(1).endpoint());
    }
  }

  @Test
  void explainsChainAndContractErrors() {
    rpc.error(TABLE, "execution reverted");
    assertTrue(failure().contains("execution reverted"));
    rpc.result(TABLE, "\"0x\"");
    assertTrue(failure().contains("no contract at"));
    assertEquals(
        FailureKind.NOT_DEPLOYED, FailureKind.of(assertThrows(IOException.class, reader::read)));
    rpc.result(EPOCH, quoted("0".repeat(64)));
    assertEquals(
        FailureKind.NO_EPOCH, FailureKind.of(assertThrows(IOException.class, reader::read)));
    assertInstanceOf(NoEpochException.class, assertThrows(IOException.class, reader::read));
    rpc.result("eth_getBlockByNumber", "null");
    assertTrue(failure().contains("block finalized is not known"));
    rpc.result("eth_chainId", "\"0x1\"");
    assertTrue(failure().contains("serves chain 1, not 31337"));
    rpc.result("eth_chainId", "<html>");
    assertTrue(failure().contains("malformed response"));
  }

  /**
   * A lagging endpoint may report that there are no validators yet, so the reader must try the next
   * one.
   */
  @Test
  void triesTheNextEndpointIfTheFirstReportsNoEpoch() throws IOException {
    try (FakeChainRpc behind = new FakeChainRpc()) {
      stubHealthyChain(behind);
      behind.result(EPOCH, quoted("0".repeat(64)));
      RegistryReader both =
          new RegistryReader(
              new RsmId(31337), Registries.key(99), List.of(behind.url(), rpc.url()));
      assertEquals(Registries.bft(40, 30, 20, 10), both.read());
    }
  }

  @Test
  void rejectsAFaultModelThatTheTotalStakeCannotSatisfy() {
    String table = EncodedRegistry.encoded(Registries.bft(40, 30, 20, 10));
    String u = word(33);
    rpc.result(TABLE, quoted(table.replaceFirst(u, word(34))));
    assertTrue(failure().contains("2u + r + 1 = 102"));
    rpc.result(TABLE, quoted(table.replaceFirst(u, word(32))));
    assertTrue(failure().contains("u = 32 is below r = 33"));
  }

  @Test
  void rejectsLengthsBeyondTheResponseWithoutAllocating() {
    String table = EncodedRegistry.encoded(Registries.bft(40, 30, 20, 10));
    String count = word(4);
    for (String claimed : List.of(word(Integer.MAX_VALUE), "f".repeat(64), word(5))) {
      rpc.result(TABLE, quoted(table.replaceFirst(count, claimed)));
      assertTrue(failure().contains("malformed response"));
    }
  }

  private String failure() {
    return String.valueOf(assertThrows(IOException.class, reader::read).getMessage());
  }

  private static String word(long value) {
    return "0".repeat(48) + HexFormat.of().toHexDigits(value);
  }

  private static String quoted(String hex) {
    return "\"0x" + hex + '"';
  }
}
