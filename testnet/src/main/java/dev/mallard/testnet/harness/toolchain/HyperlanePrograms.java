package dev.mallard.testnet.harness.toolchain;

import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.process.StartFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The npm package of Hyperlane, another bridge with which benchmarks compare Mallard, installed in
 * the user's cache folder.
 *
 * @param scripts the checkout's folder with the scripts that run Hyperlane
 */
public record HyperlanePrograms(Path scripts, Path installation, String nodeVersion) {
  public static final String VERSION = "44.0.2";
  public static final String SOURCES = "testnet/src/main/hyperlane";

  private static final int NODE_MIN = 26;
  private static final Pattern NODE_VERSION = Pattern.compile("v([0-9]{1,4})\\..*");

  /** Checks Node's version, and installs the package unless it is cached. */
  public static HyperlanePrograms ensureInstalled(Progress progress, OnStarted onStarted)
      throws IOException {
    String node = CommandResult.run(List.of("node", "--version")).output();
    requireNode(node);
    Path sources = Checkout.find(SOURCES).orElseThrow();
    CachedFolder folder =
        new CachedFolder(
            "hyperlane",
            "installing Hyperlane",
            Stream.of(".npmrc", "package.json", "package-lock.json", "expose.mjs")
                .map(sources::resolve)
                .toList(),
            List.of(Downloads.npmCi(), List.of("node", "expose.mjs")),
            "it needs npm, access to its registry, and 300 MB of disk space");
    Path cache = GoProgram.cacheFolder(System.getenv());
    return new HyperlanePrograms(sources, folder.ensureFilled(cache, progress, onStarted), node);
  }

  static void requireNode(String output) throws StartFailedException {
    Matcher version = NODE_VERSION.matcher(output);
    if (!version.matches() || Integer.parseInt(version.group(1)) < NODE_MIN) {
      throw new StartFailedException(
          "Hyperlane needs Node "
              + NODE_MIN
              + " or newer first on the PATH; `node --version` gives: "
              + output);
    }
  }
}
