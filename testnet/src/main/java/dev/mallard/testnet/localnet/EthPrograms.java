package dev.mallard.testnet.localnet;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.RevertingReceiver;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What an {@link EthChain} is made of. Each part is made on first use, in the user's cache folder.
 *
 * @param lodestar the command that starts it, without arguments
 * @param contracts code for Shanghai's rules, by the usual code that it stands for
 */
record EthPrograms(Path geth, List<String> lodestar, Map<String, String> contracts) {
  static final String LODESTAR = "testnet/src/main/lodestar";

  private static final GoProgram.Recipe GETH =
      new GoProgram.Recipe(
          "geth", "geth", "4 to 15 minutes", "github.com/ethereum/go-ethereum/cmd/geth");

  /** All that {@link BridgeSetup} deploys. */
  private static final Map<String, String> USUAL_CODE =
      Map.of(
          "Outbox",
          Outbox.BINARY,
          "Inbox",
          Inbox.BINARY,
          "StakeRegistry",
          StakeRegistry.BINARY,
          "TokenBridge",
          TokenBridge.BINARY,
          "Council",
          Council.BINARY,
          "TestToken",
          TestToken.BINARY,
          "RevertingReceiver",
          RevertingReceiver.BINARY);

  EthPrograms {
    lodestar = List.copyOf(lodestar);
    contracts = Map.copyOf(contracts);
  }

  /** Makes what is not there yet, which takes minutes. */
  static EthPrograms ready(Progress progress, LocalChain.OnStarted onStarted)
      throws IOException, StartFailedException {
    Path geth = GoProgram.ofCheckout(GETH).ready(progress, onStarted);
    Path cache = GoProgram.cacheFolder(System.getenv());
    Path sources = Checkout.find(LODESTAR).orElseThrow();
    Path installed = installation(sources).ready(cache, progress, onStarted);
    Path compiled = compilation().ready(cache, progress, onStarted).resolve("solidity");
    Map<String, String> contracts = new HashMap<>();
    for (Map.Entry<String, String> usual : USUAL_CODE.entrySet()) {
      Path file = compiled.resolve(usual.getKey() + ".bin");
      contracts.put(usual.getValue(), Files.readString(file, StandardCharsets.UTF_8));
    }
    return new EthPrograms(
        geth,
        List.of("node", sources.resolve("start.mjs").toString(), installed.toString()),
        contracts);
  }

  /** Only two packages may run their install scripts: Lodestar needs their C parts. */
  private static CachedFolder installation(Path sources) {
    return new CachedFolder(
        "lodestar",
        "installing Lodestar",
        Stream.of(".npmrc", "package.json", "package-lock.json").map(sources::resolve).toList(),
        List.of(
            List.of("npm", "ci"),
            List.of("npm", "rebuild", "--ignore-scripts=false", "@chainsafe/blst", "snappy")),
        "it needs Node 20 with its headers, Python 3 with setuptools, make and a C++ compiler");
  }

  private static CachedFolder compilation() throws IOException {
    Path script = Checkout.find("contracts-abi/compile.mjs").orElseThrow();
    List<Path> sources =
        new ArrayList<>(List.of(script, script.resolveSibling("package-lock.json")));
    try (Stream<Path> all = Files.walk(script.resolveSibling("src/main/solidity"))) {
      sources.addAll(all.filter(Files::isRegularFile).sorted().toList());
    }
    return new CachedFolder(
        "shanghai",
        "compiling the contracts for Shanghai's rules",
        sources,
        List.of(List.of("node", script.toString(), "--shanghai", ".")),
        "they may use nothing that came with Cancun or later");
  }
}
