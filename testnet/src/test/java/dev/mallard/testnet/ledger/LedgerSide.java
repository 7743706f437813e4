package dev.mallard.testnet.ledger;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.Recipient;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.node.status.NodeView;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A test fixture for one of two ledger-based RSMs, with an in-process bridge node for each member.
 */
final class LedgerSide implements AutoCloseable {

  /**
   * An interval between empty ledger blocks, so long that a connector which uses it writes none
   * during a test. Nodes with their usual connector still write them.
   */
  private static final Duration NO_HEARTBEAT = Duration.ofDays(1);

  private final RsmId id;
  private final URI ledgerUri;
  private final Path folder;
  private final LedgerConnector ledger;
  private final List<ValidatorKeys> keys;
  private final List<Integer> peerPorts;
  private final List<MallardNode> nodes = new ArrayList<>();
  private NodeEnvironment environment = new NodeEnvironment() {};
  private UnaryOperator<String> configEdit = UnaryOperator.identity();

  /**
   * Registers the members in an empty ledger, without starting any node.
   *
   * @param ledgerUri the ledger's URI, as in the nodes' {@code chain.ledger}
   */
  LedgerSide(RsmId id, int replicas, Ledger empty, URI ledgerUri, Path folder) throws IOException {
    this.id = id;
    this.ledgerUri = ledgerUri;
    this.folder = folder;
    this.ledger =
        new LedgerConnector(
            new LedgerDesk(id, empty, InstantSource.system()),
            Optional.empty(),
            BridgeAddress.ZERO,
            NO_HEARTBEAT,
            NO_HEARTBEAT);
    this.keys = ValidatorKeys.generate(replicas, new SecureRandom());
    this.peerPorts = FreePorts.pick(replicas);
    Map<BridgeAddress, String> members = new HashMap<>();
    for (int i = 0; i < replicas; i++) {
      members.put(keys.get(i).bridge().address(), "127.0.0.1:" + peerPorts.get(i));
    }
    ledger.desk().name(members);
  }

  RsmId id() {
    return id;
  }

  /**
   * Returns the test's own connector to the ledger, with which it sends messages and reads state.
   */
  LedgerConnector ledger() {
    return ledger;
  }

  /** Registers another RSM in this ledger, which enables messages to and from it. */
  void connect(LedgerSide other) throws IOException {
    ledger.desk().connect(other.ledger.desk().table(), false);
  }

  void start(LedgerSide other) throws IOException {
    for (int i = 0; i < keys.size(); i++) {
      start(i, other);
    }
  }

  /** Starts or restarts a member's node. */
  void start(int member, LedgerSide other) throws IOException {
    Path node = Files.createDirectories(folder.resolve("node-" + member));
    if (Files.notExists(node.resolve("node.toml"))) {
      keys.get(member).save(node, new SecureRandom());
    }
    Path file =
        Files.writeString(node.resolve("node.toml"), configEdit.apply(config(member, other)));
    switch (ConfigFile.read(file, Map.of(), Map.of())) {
      case ConfigResult.Valid(var config, _, _) ->
          nodes.add(MallardNode.start(config, environment));
      case ConfigResult.Invalid(var errors) -> throw new IllegalStateException(errors.toString());
    }
  }

  /** Stops the running node that was started first. */
  void stopFirst() {
    nodes.removeFirst().close();
  }

  /** Returns the status view of the running node that was started first. */
  NodeView view() {
    return nodes.getFirst().view();
  }

  /**
   * Makes nodes that start from now on pass delivered entries to a stub {@link Recipient}. A ledger
   * with a recipient treats payloads as private, so this file ledger then handles payloads as an
   * etcd ledger does.
   */
  void usePrivatePayloads() {
    Recipient recipient =
        (source, entries) -> Collections.nCopies(entries.size(), Outcome.EXECUTED);
    environment =
        new NodeEnvironment() {
          @Override
          public ChainConnector chain(NodeConfig config, BridgeSigner key) {
            return new LedgerConnector(
                new LedgerDesk(id, new LogLedger(Path.of(ledgerUri)), InstantSource.system()),
                Optional.of(recipient),
                key.address(),
                Duration.ofMillis(config.chain().pollMillis()),
                NO_HEARTBEAT);
          }
        };
  }

  /** Changes the configuration text of the nodes that start from now on. */
  void editConfig(UnaryOperator<String> edit) {
    UnaryOperator<String> before = configEdit;
    configEdit = text -> edit.apply(before.apply(text));
  }

  /** Replaces the environment of the nodes that start from now on. */
  void use(NodeEnvironment replacement) {
    environment = replacement;
  }

  byte[] privateKey(int member) {
    return keys.get(member).bridge().exportPrivateKey();
  }

  /** Starts a member's node with {@code net.protection} changed from plain to signed. */
  void startSigned(int member) throws IOException {
    Path file = folder.resolve("node-" + member).resolve("node.toml");
    nodes.add(
        MallardNode.start(
            ((ConfigResult.Valid)
                    ConfigFile.read(file, Map.of(), Map.of("net.protection", "signed")))
                .config()));
  }

  private String config(int member, LedgerSide other) throws IOException {
    return NodeFolder.configOf(
        id,
        ledgerUri,
        NodeFolder.remoteOf(
            other.id, List.of(new Endpoint("127.0.0.1", other.peerPorts.getFirst()))),
        Protection.PLAIN,
        new Endpoint("127.0.0.1", peerPorts.get(member)),
        "127.0.0.1",
        FreePorts.pick(1).getFirst());
  }

  @Override
  public void close() {
    nodes.forEach(MallardNode::close);
    ledger.close();
  }
}
