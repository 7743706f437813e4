package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts how often {@code transfer} opens its chains, by the request with which each opening
 * begins.
 */
@Tag("system")
final class TransferOpeningTest extends HolderTestBase {
  @Test
  void aTransferOpensEachChainOnce() throws Exception {
    AtomicInteger sourceIds = new AtomicInteger();
    AtomicInteger destinationIds = new AtomicInteger();
    ChainFile from = v2.a.file();
    ChainFile to = v2.b.file();
    try (DialectProxy source = new DialectProxy(from.rpc());
        DialectProxy destination = new DialectProxy(to.rpc())) {
      List<String> files =
          List.of(counted(from, source, sourceIds), counted(to, destination, destinationIds));

      // No node delivers, so the wait ends with its timeout.
      chains.run("transfer --amount 1 --wait --timeout 1", files).fails();
    }

    assertEquals(2, sourceIds.get(), "one opening, and one check when the transaction is prepared");
    assertEquals(1, destinationIds.get());
    v2.deliver(v2.a.lastMessageId(v2.b)).succeeds();
    assertEquals(tokens(1), wrappedBalance(v2));
  }

  @Test
  void aDestinationThatServesAnotherChainIsNoOutage() throws Exception {
    ChainFile from = v2.a.file();
    Path wrong = chains.folder.resolve("wrong-rpc.toml");
    Files.writeString(wrong, v2.b.file().withRpc(from.rpc()).toToml());
    var before = v2.a.lastMessageId(v2.b);

    chains.run("transfer --amount 1", List.of("--chain=" + v2.a.path, "--chain=" + wrong)).fails();

    assertEquals(before, v2.a.lastMessageId(v2.b));
  }

  /** Returns the option that leads a command to a chain through its counting proxy. */
  private String counted(ChainFile file, DialectProxy proxy, AtomicInteger chainIds)
      throws IOException {
    proxy.setRules(
        List.of(call -> {
          chainIds.addAndGet(call.is("eth_chainId") ? 1 : 0);
          return null;
        }));
    Path proxied = chains.folder.resolve("counted-" + file.id() + ".toml");
    Files.writeString(proxied, file.withRpc(URI.create(proxy.url())).toToml());
    return "--chain=" + proxied;
  }
}
