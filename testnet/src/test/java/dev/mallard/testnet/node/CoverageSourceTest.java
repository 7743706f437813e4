package dev.mallard.testnet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.WatchedChains;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Hash;

/** Tests how a node reads coverage from a chain. */
@Tag("system")
final class CoverageSourceTest {
  @Test
  void onlyAnUpToDateRpcOfTheRightChainIsRead(@TempDir Path folder) throws Exception {
    try (SetupChain chain = new SetupChain(folder, 31_491, 0)) {
      chain.deploy(1);
      ChainFile file = chain.file();
      long newest = chain.client.web3j().ethBlockNumber().send().getBlockNumber().longValueExact();
      try (var source = WatchedChains.of(file, file.rpc());
          var other = WatchedChains.as(new RsmId(7), file, file.rpc())) {
        assertEquals(
            new StakeCoverage(StakeSource.BONDS, Optional.empty()),
            source.read(on -> on.registry().coverage(newest)));
        long ahead = newest + 1_000;
        assertEquals(
            "behind the finalized block " + ahead,
            assertThrows(IOException.class, () -> source.read(on -> on.registry().coverage(ahead)))
                .getMessage()
                .replaceFirst("^the RPC is at block \\d+, ", ""));
        assertEquals(
            "the RPC serves chain 31491, not 7",
            assertThrows(IOException.class, () -> other.read(on -> on.registry().coverage(0)))
                .getMessage());
      }
    }
  }

  /** The first RPC serves another chain, which has the same Inbox address but another registry. */
  @Test
  void noAddressFromAnotherChainIsKept(@TempDir Path folder) throws Exception {
    try (SetupChain chain = new SetupChain(folder, 31_491, 0)) {
      chain.deploy(1);
      ChainFile file = chain.file();
      String registry = Hash.sha3String("registry()").substring(0, 10);
      try (DialectProxy other = new DialectProxy(file.rpc());
          var source = WatchedChains.of(file, URI.create(other.url()), file.rpc())) {
        other.setRules(
            List.of(call -> {
              if (call.is("eth_chainId")) {
                return JsonObject.of("result", "0x7");
              }
              return call.is("eth_call") && call.params().encode().contains(registry)
                  ? JsonObject.of("result", "0x" + "00".repeat(12) + "77".repeat(20))
                  : call.forward();
            }));
        assertEquals(
            new StakeCoverage(StakeSource.BONDS, Optional.empty()),
            source.read(on -> on.registry().coverage(0)));
      }
    }
  }
}
