package dev.mallard.testnet.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.chain.HardforkChain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that nodes and commands support the current and older contracts, and refuse a newer major
 * version with a clear message.
 */
final class ContractsVersionTest {
  private static final String NEWER = "a newer version deployed these contracts (version 9.3)";

  @AutoClose private HardforkChain chain;
  private ChainFile file;

  @BeforeEach
  void deploy(@TempDir Path temp) throws Exception {
    chain = new HardforkChain(temp, 61, "prague", 30_000_000, 100);
    file = chain.writable.file();
  }

  @Test
  void currentAndReleasedContractsAreSupported() throws IOException {
    assertEquals(ContractsVersion.CURRENT, chain.rpc.contractsVersion(file.outbox()));
    assertSupported();

    chain.useVersion1();
    file = chain.writable.file();
    assertEquals(ContractsVersion.UNVERSIONED, chain.rpc.contractsVersion(file.outbox()));
    assertSupported();
  }

  @Test
  void aHigherMinorVersionIsSupportedAndAHigherMajorOneIsRefused() throws IOException {
    reportVersion(ContractsVersion.CURRENT.major(), 99);
    assertSupported();

    reportVersion(9, 3);
    String refusal = assertThrows(IOException.class, () -> ChainClient.connect(file)).getMessage();
    assertTrue(refusal.contains(NEWER), refusal);
    assertTrue(
        configurationErrors().getFirst().remedy().contains(NEWER),
        configurationErrors().toString());
  }

  /**
   * Replaces the Outbox with a stub that returns the given version from {@code VERSION()}, and the
   * unchanged address from {@code inbox()}.
   */
  private void reportVersion(long major, long minor) throws IOException {
    String ifVersionJumpTo44 = "5f3560e01c" + "63ffa1ad7414" + "602c57";
    String returnInbox = "73" + file.inbox().toHex().substring(2) + "5f5260205ff3" + "000000";
    String returnVersion =
        String.format(Locale.ROOT, "5b60%02x5f5260%02x60205260405ff3", major, minor);
    chain.rpc.order(
        "anvil_setCode",
        file.outbox().toHex(),
        "0x" + ifVersionJumpTo44 + returnInbox + returnVersion);
  }

  private void assertSupported() throws IOException {
    ChainClient.connect(file).close();
    assertEquals(List.of(), configurationErrors());
  }

  private List<Mistake> configurationErrors() throws IOException {
    try (ChainConnector connector = chain.connector()) {
      return connector.mistakes(StreamId.parse("61-62"));
    }
  }
}
