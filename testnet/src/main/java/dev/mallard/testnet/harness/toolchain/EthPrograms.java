package dev.mallard.testnet.harness.toolchain;

import dev.mallard.testnet.harness.chain.EthChain;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The programs of an {@link EthChain}. Each is built or installed in the user's cache folder on
 * first use.
 *
 * @param lodestar the command that starts Lodestar, without arguments
 */
public record EthPrograms(Path geth, List<String> lodestar) {
  public static final String LODESTAR = "testnet/src/main/lodestar";

  private static final GoProgram.Recipe GETH =
      new GoProgram.Recipe(
          "geth", "geth", "4 to 15 minutes", "github.com/ethereum/go-ethereum/cmd/geth");

  public EthPrograms {
    lodestar = List.copyOf(lodestar);
  }

  /**
   * Returns the programs, after building or installing any that are not cached, which takes
   * minutes.
   */
  public static EthPrograms ensureBuilt(Progress progress, OnStarted onStarted) throws IOException {
    Path geth = ensureGethBuilt(progress, onStarted);
    Path cache = GoProgram.cacheFolder(System.getenv());
    Path sources = Checkout.find(LODESTAR).orElseThrow();
    Path installed = installation(sources).ensureFilled(cache, progress, onStarted);
    return new EthPrograms(
        geth, List.of("node", sources.resolve("start.mjs").toString(), installed.toString()));
  }

  /** Returns geth alone, after building it if it is not cached. */
  public static Path ensureGethBuilt(Progress progress, OnStarted onStarted) throws IOException {
    return GoProgram.ofCheckout(GETH).ensureBuilt(progress, onStarted);
  }

  /** Describes the npm installation of Lodestar, which runs no install scripts. */
  private static CachedFolder installation(Path sources) {
    return new CachedFolder(
        "lodestar",
        "installing Lodestar",
        Stream.of(".npmrc", "package.json", "package-lock.json").map(sources::resolve).toList(),
        List.of(Downloads.npmCi()),
        "it needs npm, access to its registry, and 420 MB of disk space");
  }
}
