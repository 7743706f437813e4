package dev.mallard.cli.setup;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/**
 * Defines sample chain files and node configurations for compatibility tests. Run with a release's
 * classes on the class path, this program writes them as TOML fixtures in that release's format.
 */
final class SetupSample {
  private SetupSample() {}

  /** Writes the fixtures to the folder given as the only argument. */
  public static void main(String[] args) throws IOException {
    NodeFolder folder = new NodeFolder(Path.of(args[0]), new SecureRandom());
    folder.writeChain(chain(1));
    folder.writeChain(chain(2));
    folder.writeConfig(
        NodeFolder.configOf(
            chain(1), List.of(chain(2)), Path.of("data"), endpoint(7001), "127.0.0.1", 8001));
    Files.writeString(Path.of(args[0], "ledger-3.toml"), ledger().toToml());
    Files.writeString(
        Path.of(args[0], "ledger-node.toml"),
        NodeFolder.configOf(
            new RsmId(4),
            URI.create("file:/var/lib/mallard/ledger"),
            NodeFolder.remoteOf(ledger().id(), ledger().contacts()),
            Protection.PLAIN,
            endpoint(7004),
            "127.0.0.1",
            8004));
  }

  static ChainFile chain(long id) {
    return new ChainFile(
        new RsmId(id),
        URI.create("http://127.0.0.1:854" + id),
        address(id, 1),
        address(id, 2),
        address(id, 3),
        address(id, 4),
        40 + id,
        List.of(address(id, 5), address(id, 6)));
  }

  static LedgerFile ledger() {
    Stake stake = new Stake(BigInteger.TEN);
    return new LedgerFile(
        new NamedTable(
            new StakeTable(
                new RsmId(3),
                Epoch.FIRST,
                List.of(new Validator(0, address(3, 1), stake)),
                FaultModel.cft(stake)),
            1_900_000_000),
        List.of(endpoint(7002), endpoint(7003)));
  }

  static Endpoint endpoint(int port) {
    return Endpoint.parse("127.0.0.1:" + port).orElseThrow();
  }

  private static BridgeAddress address(long chain, int number) {
    return new RsmId(chain * 256 + number).asAddress();
  }
}
