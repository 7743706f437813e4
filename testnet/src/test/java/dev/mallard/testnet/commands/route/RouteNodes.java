package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.contract.TestRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Two connected chains with one running node each, whose listings of token routes can change. */
final class RouteNodes implements AutoCloseable {
  static final BridgeAddress BOB = BridgeAddress.fromHex("0x" + "b0".repeat(20));

  /** A transfer's amount on the source, and on the destination. */
  static final BigInteger SENT = TEN.pow(18);

  static final BigInteger RECEIVED = TEN.pow(6);

  final long sourceId;
  final long destinationId;
  final ChainNetwork network;
  final ValidatorNode source;
  final ValidatorNode destination;
  private final List<TestRoute> opened = new ArrayList<>();

  /** A route that locks the source's native token, and mints a token with 6 decimals. */
  record Route(TestRoute lock, TestRoute mint) {
    String send() throws IOException {
      return send(ZERO);
    }

    /** Sends a transfer to {@link #BOB}, and returns its ID. */
    String send(BigInteger deadline) throws IOException {
      BigInteger to = mint.chain().number();
      BigInteger value = SENT.add(callView(lock.wrapper().quote(to)));
      String sender = lock.chain().wallet().address();
      var call = lock.wrapper().send(to, BOB.toHex(), SENT, deadline, sender, ZERO);
      var sent = TokenRoute.getTransferSentEvents(lock.send(value, call)).getFirst();
      return lock.chain().number() + "-" + to + "-" + sent.index;
    }

    void pausePayouts(boolean isPaused) throws IOException {
      mint.send(ZERO, mint.wrapper().setPaused(lock.chain().number(), isPaused));
    }

    void pauseRefunds(boolean isPaused) throws IOException {
      lock.send(ZERO, lock.wrapper().setPaused(mint.chain().number(), isPaused));
    }

    /** Rejects a transfer as {@code mallard claim} does, and returns the rejection's message ID. */
    String reject(String id) throws IOException {
      BigInteger from = lock.chain().number();
      BigInteger index = new BigInteger(id.substring(id.lastIndexOf('-') + 1));
      String sender = lock.chain().wallet().address();
      var receipt =
          mint.send(
              callView(mint.wrapper().quoteRejection(from)),
              mint.wrapper().reject(from, index, SENT, sender, BOB.toHex(), ZERO));
      BigInteger rejection = Outbox.getSentEvents(receipt).getFirst().index;
      return mint.chain().number() + "-" + from + "-" + rejection;
    }

    BigInteger received() throws IOException {
      return mint.chain().balance(mint.custody().token(), BOB);
    }
  }

  RouteNodes(Path folder, long sourceId, long destinationId) throws Exception {
    this.sourceId = sourceId;
    this.destinationId = destinationId;
    network = new ChainNetwork(folder);
    List<ValidatorNode> nodes = network.deployConnected(sourceId, destinationId);
    source = nodes.getFirst();
    destination = nodes.getLast();
    source.start();
    destination.start();
  }

  List<ValidatorNode> both() {
    return List.of(source, destination);
  }

  /**
   * Deploys and links a route, which no node lists yet.
   *
   * @param capacity that of the destination's rate limit, which drains by one transfer in 1,000 s
   */
  Route deploy(BigInteger capacity) throws IOException {
    TestRoute lock =
        TestRoute.deploy(network.file(sourceId), RouteMode.LOCK, BridgeAddress.ZERO, 0);
    TestRoute mint =
        TestRoute.deploy(network.file(destinationId), RouteMode.ERC7802, BridgeAddress.ZERO, 6);
    opened.addAll(List.of(lock, mint));
    lock.link(mint, SENT.multiply(TEN), ONE);
    mint.link(lock, capacity, TEN.pow(3));
    return new Route(lock, mint);
  }

  /** Makes a running node list exactly these routes, and returns the output of its reload. */
  String list(ValidatorNode node, Route... routes) throws IOException {
    write(node, routes);
    return mallard(node.command("reload")).succeeds().text();
  }

  /** Writes a listing into a node's copies of the chain files. */
  void write(ValidatorNode node, Route... routes) throws IOException {
    write(node, sourceId, Stream.of(routes).map(route -> route.lock.contract().address()).toList());
    write(
        node,
        destinationId,
        Stream.of(routes).map(route -> route.mint.contract().address()).toList());
  }

  static void write(ValidatorNode node, long chain, List<BridgeAddress> routes) throws IOException {
    Path copy = node.home.resolve("chain-" + chain + ".toml");
    ChainFile.read(copy).with(new ListedApplications(routes, List.of())).write(copy);
  }

  static JsonNode await(
      ValidatorNode node, String id, String description, Predicate<JsonNode> condition) {
    List<JsonNode> seen = new ArrayList<>();
    try {
      node.await(
          id + " to be " + description,
          () -> {
            seen.clear();
            seen.add(node.get("/v1/messages/" + id));
            return condition.test(seen.getFirst());
          });
    } catch (AssertionError timeout) {
      throw new AssertionError("the last response was " + seen, timeout);
    }
    return seen.getFirst();
  }

  /**
   * Waits until a node reports the given status for a message, and returns that response. Fails if
   * the node reports one of the {@code untrue} statuses first.
   */
  static JsonNode awaitStatus(ValidatorNode node, String id, String status, String... untrue) {
    JsonNode message =
        await(
            node,
            id,
            status,
            seen -> statusOf(seen).equals(status) || List.of(untrue).contains(statusOf(seen)));
    assertEquals(status, statusOf(message), message::toString);
    return message;
  }

  static String statusOf(JsonNode message) {
    return message.path("status").asString();
  }

  /** Returns the IDs that a search by account finds. */
  static List<String> search(ValidatorNode node, BridgeAddress account) throws IOException {
    return node.get("/v1/transfers?account=" + account.toHex())
        .path("transfers")
        .valueStream()
        .map(message -> message.path("id").asString())
        .toList();
  }

  @Override
  public void close() {
    opened.forEach(TestRoute::close);
    network.close();
  }
}
