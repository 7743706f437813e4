package dev.mallard.testnet.harness.state;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.node.provider.Ledgers;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.StartFailedException;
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
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The processes and addresses of a local network, stored in {@code network.json} so that other
 * processes can use the network.
 *
 * @param format the file's format version, {@link #FORMAT}
 * @param ready whether the network has finished starting
 * @param sides the chains, each with its contracts and nodes
 */
public record NetworkState(int format, boolean ready, String stakes, List<Side> sides) {
  /**
   * The version of the file format. A file with another version is refused, so it must change when
   * the fields change incompatibly.
   */
  public static final int FORMAT = 3;

  public NetworkState {
    sides = List.copyOf(sides);
  }

  /**
   * One chain with its contracts and nodes.
   *
   * @param chainNodes the processes that run the chain; several validators may share one
   * @param contracts the contract addresses; empty before deployment and for a chain without
   *     contracts
   * @param nodes the bridge nodes
   * @param applications the applications of an Algorand chain, which has no {@code contracts}
   */
  public record Side(
      long chainId,
      List<ChainNode> chainNodes,
      Optional<Contracts> contracts,
      List<Node> nodes,
      Optional<Applications> applications) {
    public Side {
      chainNodes = List.copyOf(chainNodes);
      nodes = List.copyOf(nodes);
    }

    /** Creates a chain without Algorand applications. */
    public Side(
        long chainId, List<ChainNode> chainNodes, Optional<Contracts> contracts, List<Node> nodes) {
      this(chainId, chainNodes, contracts, nodes, Optional.empty());
    }

    public RsmId id() {
      return new RsmId(chainId);
    }

    /** Returns the contract addresses. The contracts must have been deployed. */
    public Contracts deployed() {
      return contracts.orElseThrow();
    }

    /** Opens a client for this EVM chain, which the caller must close. */
    public ChainClient client() {
      return ChainClient.open(chainId, rpcUrl());
    }

    /** Returns whether a staking module holds the validators' stake. */
    public boolean hasStakingModule() {
      return chainNodes.getFirst().home().isPresent();
    }

    /** Returns whether the chain's own validators are the bridge's, so that none posts a bond. */
    public boolean usesChainValidators() {
      return hasStakingModule() || isBesu();
    }

    /** Returns the weight in an EVM chain's StakeRegistry of one unit of {@code --stakes}. */
    public BigInteger stakeUnit() {
      return usesChainValidators() ? BigInteger.TEN.pow(18) : BigInteger.ONE;
    }

    public boolean isBesu() {
      return ChainFamily.BESU.containsChainId(chainId);
    }

    /** Returns the RPC URL of the chain's first node. */
    public String rpcUrl() {
      return chainNodes.getFirst().rpcUrl();
    }

    /** Returns whether this is a CometBFT chain without contracts. */
    public boolean isComet() {
      return ChainFamily.COMETBFT.containsChainId(chainId);
    }

    public boolean isAlgorand() {
      return ChainFamily.ALGORAND.containsChainId(chainId);
    }

    /** Returns the validators' initial stakes, in index order. */
    public List<BigInteger> stakes() {
      return nodes.stream().map(node -> new BigInteger(node.stake())).toList();
    }

    /** Returns whether the chain's family uses contracts, on an EVM or as Algorand applications. */
    public boolean hasContracts() {
      return ChainFamily.of(chainId).map(ChainFamily::hasContracts).orElse(true);
    }

    /**
     * Opens a client for an etcd cluster's ledger through the given chain node. The caller must
     * close it.
     */
    public LedgerDesk openLedger(int index) throws IOException {
      URI url = URI.create(chainNodes.get(index).rpcUrl());
      return new LedgerDesk(id(), Ledgers.open(url), InstantSource.system());
    }

    /** Returns the chain node that a validator's bridge node connects to. */
    public ChainNode chainNodeOf(int validator) {
      return chainNodes.get(validator % chainNodes.size());
    }

    /**
     * Returns whether a validator's chain node serves no other bridge node, so that killing it
     * affects only that validator. Always false unless this is a BFT, Besu or Avalanche chain.
     */
    public boolean hasOwnChainNode(int validator) {
      if (validator >= chainNodes.size()) {
        return false;
      }
      return ChainFamily.AVALANCHE.containsChainId(chainId)
          ? validator + chainNodes.size() >= nodes.size()
          : usesChainValidators();
    }

    /**
     * Returns the index of the chain node that a demo kills together with a validator's bridge
     * node, if any. On Algorand it is the last algod, the only one that can fail without halting
     * the chain.
     */
    public OptionalInt chainNodeKilledWith(int validator) {
      if (isAlgorand()) {
        return OptionalInt.of(chainNodes.size() - 1);
      }
      return hasOwnChainNode(validator) ? OptionalInt.of(validator) : OptionalInt.empty();
    }

    public Side withApplications(Applications deployed) {
      return new Side(chainId, chainNodes, contracts, nodes, Optional.of(deployed));
    }

    public Side withContracts(Contracts deployed) {
      return new Side(chainId, chainNodes, Optional.of(deployed), nodes, applications);
    }

    public Side withChainNode(int index, ChainNode changed) {
      return new Side(chainId, with(chainNodes, index, changed), contracts, nodes, applications);
    }

    public Side withNode(int index, Node changed) {
      return new Side(chainId, chainNodes, contracts, with(nodes, index, changed), applications);
    }
  }

  /**
   * One process of a chain.
   *
   * @param command the command line that restarts the process; empty if it cannot be restarted
   *     because it would lose blocks
   */
  public record ChainNode(
      String rpcUrl, String webSocketUrl, List<String> command, Running process) {
    public ChainNode {
      command = List.copyOf(command);
    }

    /**
     * Returns the home folder of a BFT chain's node, which holds its validator operator's key, or
     * empty for a node of any other chain family.
     */
    public Optional<Path> home() {
      return command.contains("--home")
          ? Optional.of(Path.of(command.getLast()))
          : Optional.empty();
    }

    /** Returns the latest EVM block number, or empty if the node does not respond. */
    public OptionalLong blockNumber() {
      try {
        return OptionalLong.of(new EvmNode(URI.create(rpcUrl)).blockNumber());
      } catch (IOException unreachable) {
        return OptionalLong.empty();
      }
    }

    public OptionalLong ledgerHeight() {
      try (Ledger ledger = Ledgers.open(URI.create(rpcUrl))) {
        return OptionalLong.of(ledger.newest());
      } catch (IOException unreachable) {
        return OptionalLong.empty();
      }
    }

    public ChainNode withProcess(ChildProcess started) {
      return new ChainNode(rpcUrl, webSocketUrl, command, Running.of(started));
    }
  }

  /**
   * The identity of one of the network's operating system processes.
   *
   * @param startMillis the start time that the operating system reports, which guards against a
   *     reused process id
   */
  public record Running(String name, long pid, long startMillis, String log) {
    /** Returns the identity of a process that this program started. */
    public static Running of(ChildProcess process) {
      return new Running(
          process.name(), process.pid(), process.startMillis(), process.log().toString());
    }

    /**
     * Returns a placeholder for a process that has not started yet, with a process id that no
     * system assigns.
     */
    public static Running none(String name, Path log) {
      return new Running(name, Long.MAX_VALUE, 0, log.toString());
    }

    /** Returns a handle to the process, or empty if it has exited. */
    public Optional<ChildProcess> attach() {
      return ChildProcess.attach(name, pid, startMillis, Path.of(log));
    }

    /** Kills the process without a graceful shutdown, if it is still running. */
    public void kill() {
      attach().ifPresent(ChildProcess::killNow);
    }

    /** Shuts the process down gracefully, if it is still running. */
    public void stop() {
      attach().ifPresent(ChildProcess::close);
    }

    /**
     * Returns an exception for a failed start, which quotes the end of the process's log.
     *
     * @param problem the text that follows the process's name in the message, such as "exited
     *     during start-up"
     */
    public StartFailedException startFailure(String problem) {
      return new StartFailedException(
          name + " " + problem + "; its log is " + log + ", which ends with:\n" + logTail());
    }

    public String logTail() {
      return ChildProcess.tail(Path.of(log));
    }
  }

  /**
   * The contract addresses on one chain, in {@code 0x…} form.
   *
   * @param token the ERC-20 token that originates on this chain
   * @param wrapped the wrapped tokens on this chain, by the id of their origin chain
   * @param reverting a recipient contract that reverts on every call
   * @param gateway the ERC-7786 gateway; empty in a network that an earlier release started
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

    /**
     * Returns this chain's wrapped tokens for the native and ERC-20 tokens of the given origin
     * chain.
     */
    public Wrapped wrappedOf(Side origin) {
      return Objects.requireNonNull(wrapped.get(origin.chainId()));
    }
  }

  /**
   * The addresses of the wrapped tokens that represent another chain's native and ERC-20 tokens.
   */
  public record Wrapped(String coin, String token) {}

  /** The ids of the bridge's applications on an Algorand chain. */
  public record Applications(long outbox, long inbox, long registry, long deploymentRound) {}

  /**
   * One validator's bridge node.
   *
   * @param stake the validator's initial stake, as a decimal number
   * @param key the address of the bridge key
   */
  public record Node(
      int index,
      String stake,
      String key,
      int restPort,
      int peerPort,
      String config,
      Running process) {
    /** Returns the name that {@code mallard testnet status} shows. */
    public String name() {
      return process.name();
    }

    /** Returns the base URL of the node's REST API. */
    public String restUrl() {
      return "http://127.0.0.1:" + restPort;
    }

    /** Returns the endpoint on which the node accepts peer connections. */
    public Endpoint endpoint() {
      return new Endpoint("127.0.0.1", peerPort);
    }

    public Node withProcess(ChildProcess started) {
      return new Node(index, stake, key, restPort, peerPort, config, Running.of(started));
    }
  }

  /** Returns the bridge nodes of all chains. */
  public List<Node> nodes() {
    return sides.stream().flatMap(side -> side.nodes().stream()).toList();
  }

  /** Returns all processes: bridge nodes first, then chain nodes. */
  public List<Running> processes() {
    return Stream.concat(
            nodes().stream().map(Node::process),
            sides.stream().flatMap(side -> side.chainNodes().stream()).map(ChainNode::process))
        .toList();
  }

  /** Returns whether any chain of the network is an Algorand chain. */
  public boolean hasAlgorand() {
    return sides.stream().anyMatch(Side::isAlgorand);
  }

  /** Returns the chains without contracts. */
  public List<Side> ledgers() {
    return sides.stream().filter(side -> !side.hasContracts()).toList();
  }

  /**
   * Returns the chain with the given id.
   *
   * @throws IllegalArgumentException if there is no such chain; the message lists the valid ids
   */
  public Side side(long chainId) {
    return sides.stream()
        .filter(side -> side.chainId() == chainId)
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "chain "
                    + chainId
                    + " is not in this network; available: "
                    + sides.stream().map(Side::chainId).toList()));
  }

  /**
   * Returns the bridge node with the name that {@code mallard testnet status} shows.
   *
   * @throws IOException if there is no such node; the message lists the valid names
   */
  public Node node(String name) throws IOException {
    List<String> names = nodes().stream().map(Node::name).toList();
    if (!names.contains(name)) {
      throw new IOException(
          "there is no node " + name + " in this network; available: " + String.join(", ", names));
    }
    return nodes().get(names.indexOf(name));
  }

  /** Returns all other chains in cyclic order, starting after the given one. */
  public List<Side> others(Side side) {
    int at = sides.indexOf(side);
    List<Side> others = new ArrayList<>(sides.subList(at + 1, sides.size()));
    others.addAll(sides.subList(0, at));
    return others;
  }

  public NetworkState withSide(int index, Side changed) {
    return new NetworkState(format, ready, stakes, with(sides, index, changed));
  }

  /**
   * Returns a copy of the list with one element replaced, or appended if the index equals the size.
   */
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
