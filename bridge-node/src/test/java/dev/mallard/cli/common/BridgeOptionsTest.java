package dev.mallard.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class BridgeOptionsTest {
  @Test
  void explicitChainFilesDoNotUseTheLocalNetworkFolder() throws IOException {
    assertEquals(Path.of(".mallard/testnet"), options().folder());
    assertEquals(Path.of(""), options("--chain", "a.toml", "--chain", "b.toml").folder());
    assertEquals(Path.of("there"), options("--dir", "there").folder());
  }

  @Test
  void aPublicFileUsesTheApiTokenOfTheCopyThatInitWrote(@TempDir Path folder) throws IOException {
    URI own = URI.create("http://token:own@127.0.0.1:2");
    ChainDescriptor published =
        new AlgorandChainFile(
            new RsmId(4160),
            URI.create("http://127.0.0.1:1"),
            Bytes32.ZERO,
            BridgeApps.of(1, 2, 3),
            0,
            ChainListing.NONE);
    published.write(folder.resolve("algorand.toml"));
    published.withPrivateRpc(own).write(folder.resolve("chain-4160.toml"));
    assertEquals(List.of(own), urlsIn(folder));

    URI chosen = URI.create("http://token:chosen@127.0.0.1:3");
    published.withPrivateRpc(chosen).write(folder.resolve("algorand.toml"));
    assertEquals(List.of(chosen), urlsIn(folder));
  }

  private static List<URI> urlsIn(Path folder) throws IOException {
    return options("--dir", folder.toString()).findDescriptors().stream()
        .map(ChainDescriptor::rpc)
        .toList();
  }

  private static BridgeOptions options(String... arguments) {
    return CommandLine.populateCommand(new BridgeOptions(), arguments);
  }
}
