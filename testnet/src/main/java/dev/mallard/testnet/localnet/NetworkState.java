package dev.mallard.testnet.localnet;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.provider.Ledgers;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What runs in a network and where, as {@code network.json} keeps it for other processes.
 *
 * @param format of the file, {@link #FORMAT}
 * @param ready whether the start was completed
 * @param sides the chains with what belongs to them
 */
public record NetworkState(int format, boolean ready, String stakes, List<Side> sides) {
  /** Changes when the fields do. */
  public static final int FORMAT = 3;

  public NetworkState {
    sides = List.copyOf(sides);
  }

  /**
   * One chain, its contracts and its nodes.
   *
   * @param chainNodes the chain's processes: one for all validators, or one beside each
   * @param contracts empty until they are deployed, and for a chain without any
   * @param nodes the bridge nodes
   */
  public record Side(
      long chainId, List<ChainNode> chainNodes, Optional<Contracts> contracts, List<Node> nodes) {
    public Side {
      chainNodes = List.copyOf(chainNodes);
      nodes = List.copyOf(nodes);
    }

    /** The chain's id. */
    public RsmId id() {
      return new RsmId(chainId);
    }

    /** The contracts of a chain that has them. */
    public Contracts deployed() {
      return contracts.orElseThrow();
    }

    /** A new connection to an EVM chain, to be closed. */
    public ChainClient client() {
      return ChainClient.open(chainId, rpcUrl());
    }

    /** Whether a staking module holds its validators' stake. */
    public boolean hasStakingModule() {
      return chainNodes.getFirst().home().isPresent();
    }

    /** Where the chain is reached by who has no node of its own. */
    public String rpcUrl() {
      return chainNodes.getFirst().rpcUrl();
    }

    /** Whether it is CometBFT without contracts. */
    public boolean isComet() {
      return ChainFamily.COMETBFT.has(chainId);
    }

    /** Of its validators at the start, in index order. */
    public List<BigInteger> stakes() {
      return nodes.stream().map(node -> new BigInteger(node.stake())).toList();
    }

    /** Whether its family has contracts. */
    public boolean hasContracts() {
      return ChainFamily.of(chainId).map(ChainFamily::hasContracts).orElse(true);
    }

    /** The ledger of an etcd cluster, through one chain node; to be closed. */
    public LedgerDesk openLedger(int index) throws IOException {
      URI url = URI.create(chainNodes.get(index).rpcUrl());
      return new LedgerDesk(id(), Ledgers.open(url), InstantSource.system());
    }

    /** The newest block of one of its chain nodes; empty if that does not answer. */
    OptionalLong height(ChainNode node) {
      if (isComet()) {
        return CometChain.height(node);
      }
      return hasContracts() ? node.blockNumber() : node.ledgerHeight();
    }

    /** The chain node that a validator's bridge node talks to. */
    public ChainNode chainNodeOf(int validator) {
      return chainNodes.get(validator % chainNodes.size());
    }

    /** Whether a validator's chain node serves no other bridge node, and can fail with it. */
    public boolean hasOwnChainNode(int validator) {
      if (validator >= chainNodes.size()) {
        return false;
      }
      return ChainFamily.AVALANCHE.has(chainId)
          ? validator + chainNodes.size() >= nodes.size()
          : chainNodeOf(validator).home().isPresent();
    }

    Side withContracts(Contracts deployed) {
      return new Side(chainId, chainNodes, Optional.of(deployed), nodes);
    }

    Side withChainNode(int index, ChainNode changed) {
      return new Side(chainId, with(chainNodes, index, changed), contracts, nodes);
    }

    Side withNode(int index, Node changed) {
      return new Side(chainId, chainNodes, contracts, with(nodes, index, changed));
    }
  }

  /**
   * A process of a chain.
   *
   * @param command starts it again with all its blocks; empty if these end with the process
   */
  public record ChainNode(
      String rpcUrl, String webSocketUrl, List<String> command, Running process) {
    public ChainNode {
      command = List.copyOf(command);
    }

    /**
     * Folder of a validator's own node, with its operator's key; empty for a process of them all.
     */
    public Optional<Path> home() {
      return command.contains("--home")
          ? Optional.of(Path.of(command.getLast()))
          : Optional.empty();
    }

    /** Number of its newest EVM block; empty if it does not answer. */
    public OptionalLong blockNumber() {
      try {
        return OptionalLong.of(new EvmNode(URI.create(rpcUrl)).blockNumber());
      } catch (IOException unreachable) {
        return OptionalLong.empty();
      }
    }

    OptionalLong ledgerHeight() {
      try (Ledger ledger = Ledgers.open(URI.create(rpcUrl))) {
        return OptionalLong.of(ledger.newest());
      } catch (IOException unreachable) {
        return OptionalLong.empty();
      }
    }

    ChainNode withProcess(ChildProcess started) {
      return new ChainNode(rpcUrl, webSocketUrl, command, Running.of(started));
    }
  }

  /**
   * A process of the network.
   *
   * @param startMillis when the system says it started: guards against a reused id
   */
  public record Running(String name, long pid, long startMillis, String log) {
    /** Of a process that this one started. */
    public static Running of(ChildProcess process) {
      return new Running(
          process.name(), process.pid(), process.startMillis(), process.log().toString());
    }

    /** Of one that has not been started yet: no system gives that id. */
    static Running none(String name, Path log) {
      return new Running(name, Long.MAX_VALUE, 0, log.toString());
    }

    /** The process, unless it has ended. */
    public Optional<ChildProcess> attach() {
      return ChildProcess.attach(name, pid, startMillis, Path.of(log));
    }

    /** Ends it as a power cut would, unless it has ended. */
    void kill() {
      attach().ifPresent(ChildProcess::killNow);
    }

    /** Shuts it down gracefully, unless it has ended. */
    void stop() {
      attach().ifPresent(ChildProcess::close);
    }

    String logTail() {
      return ChildProcess.tail(Path.of(log));
    }
  }

  /**
   * Addresses on one chain, as {@code 0x…}.
   *
   * @param token the ERC-20 that is at home here
   * @param wrapped what stands here for that of each other chain, by its id
   * @param reverting a recipient that refuses whatever it is given
   * @param gateway for ERC-7786; a network of an earlier release has none
   */
  public record Contracts(
      String outbox,
      String inbox,
      String registry,
      String bridge,
      String token,
      Map<Long, Wrapped> wrapped,
      String reverting,
      long deploymentBlock,
      Optional<String> gateway) {
    public Contracts {
      wrapped = Map.copyOf(wrapped);
    }

    /** What stands here for another chain's coin and token. */
    public Wrapped wrappedOf(Side home) {
      return Objects.requireNonNull(wrapped.get(home.chainId()));
    }
  }

  /** Tokens that stand for the coin and the token of another chain. */
  public record Wrapped(String coin, String token) {}

  /**
   * One validator's bridge node.
   *
   * @param stake decimal
   * @param key the bridge key's address
   */
  public record Node(
      int index,
      String stake,
      String key,
      int restPort,
      int peerPort,
      String config,
      Running process) {
    /** As {@code mallard testnet status} shows it. */
    public String name() {
      return process.name();
    }

    /** Where its REST interface answers. */
    public String restUrl() {
      return "http://127.0.0.1:" + restPort;
    }

    /** Where its peers reach it. */
    public Endpoint endpoint() {
      return new Endpoint("127.0.0.1", peerPort);
    }

    Node withProcess(ChildProcess started) {
      return new Node(index, stake, key, restPort, peerPort, config, Running.of(started));
    }
  }

  /** The bridge nodes of all sides. */
  public List<Node> nodes() {
    return sides.stream().flatMap(side -> side.nodes().stream()).toList();
  }

  /** Every process, nodes first: the order to stop them in. */
  public List<Running> processes() {
    return Stream.concat(
            nodes().stream().map(Node::process),
            sides.stream().flatMap(side -> side.chainNodes().stream()).map(ChainNode::process))
        .toList();
  }

  /** The sides without contracts. */
  public List<Side> ledgers() {
    return sides.stream().filter(side -> !side.hasContracts()).toList();
  }

  /** The side of a chain; IllegalArgumentException names the chains there are. */
  public Side side(long chainId) {
    return sides.stream()
        .filter(side -> side.chainId() == chainId)
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "chain "
                    + chainId
                    + " is not in this network; it has "
                    + sides.stream().map(Side::chainId).toList()));
  }

  /**
   * A bridge node by its name, as {@code mallard testnet status} shows it.
   *
   * @throws IOException that names the nodes there are, if there is no such one
   */
  public Node node(String name) throws IOException {
    List<String> names = nodes().stream().map(Node::name).toList();
    if (!names.contains(name)) {
      throw new IOException(
          "there is no node " + name + " in this network; it has " + String.join(", ", names));
    }
    return nodes().get(names.indexOf(name));
  }

  /** All sides but one, the next one first. */
  public List<Side> others(Side side) {
    int at = sides.indexOf(side);
    List<Side> others = new ArrayList<>(sides.subList(at + 1, sides.size()));
    others.addAll(sides.subList(0, at));
    return others;
  }

  NetworkState withSide(int index, Side changed) {
    return new NetworkState(format, ready, stakes, with(sides, index, changed));
  }

  /** The list with one place changed, or one more at its end. */
  private static <T> List<T> with(List<T> list, int index, T changed) {
    List<T> copy = new ArrayList<>(list);
    if (index == copy.size()) {
      copy.add(changed);
    } else {
      copy.set(index, changed);
    }
    return copy;
  }
}
