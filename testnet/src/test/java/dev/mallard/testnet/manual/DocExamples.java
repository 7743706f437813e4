package dev.mallard.testnet.manual;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.rest.ApiClient;
import dev.mallard.rest.ApiException;
import dev.mallard.rest.BridgeApi;
import dev.mallard.rest.MessagesApi;
import dev.mallard.rest.NodeApi;
import dev.mallard.rest.OperationsApi;
import dev.mallard.rest.model.DeployedChain;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs the examples in {@code docs/examples} as docs/integrate/DAPPS.md describes: in a separate
 * folder, with the packages that the build produces. Then runs docs/tutorials/first-application.md.
 */
final class DocExamples {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** A script that does the work of {@code npm install} without network access. */
  private static final String INSTALL =
      """
      set -e
      mkdir -p node_modules/mallard-contracts node_modules/mallard-client
      tar -xzf "$1"/contracts-abi/target/mallard-contracts-*.tgz --strip-components=1 -C node_modules/mallard-contracts
      tar -xzf "$1"/bridge-node/target/mallard-client-*.tgz --strip-components=1 -C node_modules/mallard-client
      ln -s "$1"/contracts-abi/node_modules/ethers "$1"/contracts-abi/node_modules/solc node_modules
      ln -s "$1"/contracts-abi/node_modules/@openzeppelin node_modules
      for name in viem @noble eventsource-parser; do ln -s "$1/bridge-node/node_modules/$name" node_modules; done
      cp node_modules/mallard-contracts/example/* .
      """;

  /**
   * Makes the working directory resemble a checkout with a local network, and replaces {@code npm
   * install} with a function that takes the named packages from the build.
   */
  private static final String TUTORIAL_PREREQUISITES =
      """
      mkdir -p .mallard/testnet
      cp "$FIRST" .mallard/testnet/chain-31337.toml
      cp "$SECOND" .mallard/testnet/chain-31338.toml
      ln -s "$CHECKOUT/contracts-abi" .
      npm() {
        [ "$1" = install ] || return 0
        mkdir -p node_modules/mallard-contracts
        tar -xzf "$2" --strip-components=1 -C node_modules/mallard-contracts
        for name in "${@:3}"; do ln -s "$CHECKOUT/contracts-abi/node_modules/${name%@*}" node_modules; done
      }
      """;

  private static final String GREETER =
      """
      import { compile, openChains } from './chains.mjs';

      const [here, there] = await openChains();
      const compiled = compile('Greeter');
      const ours = await here.deploy(compiled, here.outbox);
      const theirs = await there.deploy(compiled, there.outbox);
      await (await ours.setPeer(there.id, theirs)).wait();
      await (await theirs.setPeer(here.id, ours)).wait();
      await (await ours.greet(there.id, { value: 10n ** 17n })).wait();
      console.log('greeted:', (await there.hear(theirs, 'Greeted', here.id)).text);
      for (const chain of [here, there]) chain.close();
      """;

  private final Path folder;
  private final List<String> chains;
  private final String node;

  /**
   * Prepares to run the examples against a running bridge.
   *
   * @param chains the chain files of the bridge's two chains
   * @param node the URL of a node of the first chain
   */
  DocExamples(Path folder, List<String> chains, String node) {
    this.folder = folder;
    this.chains = chains;
    this.node = node;
  }

  void runAll() throws IOException, ApiException, StartFailedException {
    Path follow = Checkout.find("docs/examples/Follow.java").orElseThrow();
    Path checkout = follow.getParent().getParent().getParent();
    Files.createDirectories(folder);
    run("sh", "-c", INSTALL, "install", checkout.toString());

    String guestbook = run("node", "guestbook.mjs", chains.get(0), chains.get(1));
    assertContains(
        guestbook, "\"hello\" is on page 1", "it has 1 pages", "came back: NothingWritten");

    String theatre = run("node", "theatre.mjs", chains.get(0), chains.get(1));
    assertContains(theatre, "seat 7 is sold to 0x", "refused: SeatTaken", "0.01 coins are back");

    String refused = theatre.replaceAll("(?s).*message (\\S+).*", "$1");
    String followed = run("node", "follow.mjs", node, refused);
    assertTrue(followed.matches("(?s).* sent\n.*\nfailed: .*"), followed);
    assertContains(followed, " executed\n", " receipt\n");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    String output =
        run(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, follow.toString(), node, refused);
    assertContains(output, "failed");
    runGreeter();
    exerciseJavaClient(refused);
    runOpenZeppelinsContracts();
    runTutorial(checkout);
  }

  /**
   * Deploys the example contract from the npm package's README on both chains, connects the two
   * copies, and sends a greeting.
   */
  private void runGreeter() throws IOException {
    String readme = Files.readString(folder.resolve("node_modules/mallard-contracts/README.md"));
    Files.writeString(
        folder.resolve("Greeter.sol"), readme.replaceAll("(?s).*?```solidity\n(.*?)```.*", "$1"));
    Files.writeString(folder.resolve("greeter.mjs"), GREETER);
    assertContains(run("node", "greeter.mjs", chains.get(0), chains.get(1)), "greeted: hello");
  }

  private void runTutorial(Path checkout) throws IOException {
    // Node also searches parent folders for packages, so stay outside the examples' folder.
    Path home = Files.createDirectory(folder.resolveSibling("tutorial"));
    Map<String, String> environment =
        Map.of("CHECKOUT", checkout.toString(), "FIRST", chains.get(0), "SECOND", chains.get(1));
    try (TutorialShell shell = new TutorialShell(home, environment)) {
      shell.run(TUTORIAL_PREREQUISITES);
      shell.run(new TutorialPage("first-application.md").takeRest());
    }
  }

  /**
   * Runs unmodified OpenZeppelin contracts over the gateways that {@code deploy} and {@code
   * connect} set up.
   */
  private void runOpenZeppelinsContracts() throws IOException {
    assertContains(
        run("node", "standard.mjs", chains.get(0), chains.get(1))
            .replaceAll(" on (chain )?[0-9]+", ""),
        "ERC-20: 70 GOLD, 30 (",
        "ERC-7802: 60 SILVER, 40 (",
        "ERC-721: 0 ART; number 1 belongs to 0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC",
        "remote executor: paid 4 GOLD, and keeps 6 (");
  }

  /**
   * Checks that the Java client, which is generated from the OpenAPI document, can parse a real
   * node's responses.
   */
  private void exerciseJavaClient(String message) throws ApiException {
    ApiClient client = new ApiClient();
    client.updateBaseUri(node);
    NodeApi nodeApi = new NodeApi(client);
    long chain = nodeApi.status().getChain().getId();
    String stream = nodeApi.streams().getStreams().getFirst().getId();
    assertEquals(stream, nodeApi.stream(stream).getId());
    assertEquals(2, nodeApi.peers().getSides().size());
    MessagesApi messages = new MessagesApi(client);
    String sender = messages.message(message, null).getTransfer().getSender();
    assertEquals(message, messages.transfers(sender, 1L, null).getTransfers().getFirst().getId());
    assertEquals(1, messages.messages(null, null, null, null, 1L, null).getMessages().size());
    BridgeApi bridge = new BridgeApi(client);
    DeployedChain remote =
        bridge.deployment().getChains().stream()
            .filter(one -> one.getId() != chain)
            .findFirst()
            .orElseThrow();
    String contract = remote.getBridge();
    String fee =
        bridge
            .quote(
                chain,
                remote.getId(),
                null,
                null,
                null,
                contract,
                null,
                null,
                100_000L,
                null,
                5L,
                null,
                null)
            .getFee();
    assertTrue(fee.matches("[1-9][0-9]*"), fee);
    assertTrue(new OperationsApi(client).live().getLive());
  }

  private String run(String... command) throws IOException {
    Path log = folder.resolve("log");
    Files.deleteIfExists(log);
    try (ChildProcess example = ChildProcess.start("example", List.of(command), folder, log)) {
      waitForProcess(
          () -> "the example to exit\n" + example.logTail(), TIMEOUT, () -> !example.isAlive());
      return Files.readString(log);
    }
  }
}
