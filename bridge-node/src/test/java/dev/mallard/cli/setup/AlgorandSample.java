package dev.mallard.cli.setup;

import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Extends the TOML fixtures of {@link ChainSettingsSample} with the files introduced in 0.3.0: the
 * chain file of an Algorand network, and the configuration of a node on each side of a connection
 * with it.
 */
final class AlgorandSample {
  private AlgorandSample() {}

  /** Writes all TOML fixtures to the folder given as the only argument. */
  public static void main(String[] args) throws IOException {
    ChainSettingsSample.main(args);
    Files.writeString(Path.of(args[0], "chain-6.toml"), chain().toToml());
    Files.writeString(
        Path.of(args[0], "algorand-node.toml"),
        NodeFolder.configOf(
            chain(),
            List.of(SetupSample.chain(2)),
            Path.of("data"),
            SetupSample.endpoint(7006),
            "127.0.0.1",
            8006));
    Files.writeString(
        Path.of(args[0], "algorand-remote-node.toml"),
        NodeFolder.configOf(
            SetupSample.chain(2),
            List.of(chain()),
            Path.of("data"),
            SetupSample.endpoint(7002),
            "127.0.0.1",
            8002));
  }

  static AlgorandChainFile chain() {
    return new AlgorandChainFile(
        new RsmId(6),
        URI.create("http://127.0.0.1:4001"),
        Bytes32.repeat((byte) 6),
        BridgeApps.of(1001, 1002, 1003),
        46,
        new ChainListing(
            Optional.empty(),
            Optional.of("Sample Algorand"),
            Optional.empty(),
            Optional.empty(),
            Optional.of(URI.create("https://explorer.example"))),
        List.of(ShortAddresses.ofApplication(2001), ShortAddresses.ofApplication(2002)));
  }
}
