package dev.mallard.chain.evm.internal.registry;

import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.chain.evm.internal.probe.OptionalMethod;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Reads a QBFT chain's validators from one RPC endpoint, and finds out whether the chain lists them
 * in its block headers or in a contract.
 */
public final class QbftReader {
  /**
   * A proof needs consecutive headers whose proposers all differ. The search for them covers this
   * many blocks more than the proof needs.
   */
  private static final int SPARE_BLOCKS = 8;

  /** The number of recent blocks whose hashes a contract can read. */
  private static final int BLOCKHASH_WINDOW = 256;

  private final Requests requests;

  /** Sends one JSON-RPC request. */
  @FunctionalInterface
  public interface Requests {
    /** Returns the endpoint's response. */
    RpcResponse send(RpcCall call) throws EndpointFaultException;
  }

  public QbftReader(Requests requests) {
    this.requests = requests;
  }

  /** Returns the newest block's header, or empty if the chain does not run QBFT. */
  public Optional<QbftHeader> newestHeader() throws EndpointFaultException {
    return header(RpcCall.block("latest"));
  }

  /**
   * Returns headers that prove the newest validator list to a {@code QbftHeaderStake} contract,
   * oldest first ([EPOCH-10]). The result is empty until enough different validators have proposed
   * consecutive blocks with that list. It leaves out the newest block, because a simulated call
   * cannot read that block's hash.
   *
   * @param recordedCount the size of the list that the contract holds now; 0 before deployment
   */
  public List<QbftHeader> proof(int recordedCount) throws EndpointFaultException {
    Optional<QbftHeader> newest = newestHeader().filter(header -> !header.validators().isEmpty());
    if (newest.isEmpty()) {
      return List.of();
    }
    Set<BridgeAddress> validators = newest.get().validators();
    int needed = headersNeeded(Math.max(recordedCount, validators.size()));
    long oldest =
        Math.max(1, newest.get().number() - Math.min(needed + SPARE_BLOCKS, BLOCKHASH_WINDOW));
    List<QbftHeader> run = new ArrayList<>();
    for (long number = newest.get().number() - 1; number >= oldest; number--) {
      Optional<QbftHeader> header =
          header(RpcCall.block(number)).filter(read -> read.validators().equals(validators));
      if (header.isEmpty()) {
        run.clear();
        continue;
      }
      int repeated =
          run.stream().map(QbftHeader::proposer).toList().indexOf(header.get().proposer());
      if (repeated >= 0) {
        run.subList(repeated, run.size()).clear();
      }
      run.addFirst(header.get());
      if (run.size() == needed) {
        return List.copyOf(run);
      }
    }
    return List.of();
  }

  /**
   * Returns how many consecutive headers, each from a different proposer, prove a validator list of
   * this size. It mirrors the contract's {@code QbftHeaderStake.headersNeeded}, whose comment
   * explains the formula.
   */
  static int headersNeeded(int validatorCount) {
    return validatorCount < 4 ? 1 : (validatorCount - 1) / 3 + 2;
  }

  /**
   * Returns the validator contract that the chain node's configuration names for the newest block.
   * It is empty if there is none, or the endpoint does not serve {@code admin_nodeInfo}.
   *
   * @throws EndpointFaultException also if that request fails for any reason other than a refusal
   */
  public Optional<BridgeAddress> validatorContract() throws EndpointFaultException {
    long newest = requests.send(RpcCall.block("latest")).object("block latest").number("number");
    Optional<JsonNode> info = nodeInfo();
    if (info.isEmpty()) {
      return Optional.empty();
    }
    JsonNode config = info.get().at("/protocols/eth/config");
    List<JsonNode> settings = new ArrayList<>(List.of(config.path("qbft")));
    config
        .path("transitions")
        .valueStream()
        .filter(transition -> transition.path("block").asLong(Long.MAX_VALUE) <= newest)
        .forEach(settings::add);
    for (JsonNode setting : settings.reversed()) {
      RpcObject named = new RpcObject(setting);
      if (named.has("validatorcontractaddress")) {
        BridgeAddress address = named.field("validatorcontractaddress").asAddress();
        if (!address.equals(BridgeAddress.ZERO)) {
          return Optional.of(address);
        }
      }
    }
    return Optional.empty();
  }

  /** Calls {@code admin_nodeInfo}, and returns empty if the endpoint or its proxy refuses it. */
  private Optional<JsonNode> nodeInfo() throws EndpointFaultException {
    try {
      RpcCall call = new RpcCall("admin_nodeInfo", List.of());
      return OptionalMethod.send(() -> requests.send(call)) instanceof RpcResponse.Result info
          ? Optional.of(info.value())
          : Optional.empty();
    } catch (EndpointFaultException failed) {
      throw new EndpointFaultException(
          "admin_nodeInfo failed ("
              + failed.getMessage()
              + "): try again, or give `deploy` the option --validator-contract",
          failed);
    }
  }

  private Optional<QbftHeader> header(RpcCall block) throws EndpointFaultException {
    return QbftHeaderCodec.decode(requests.send(block).object("a block header"));
  }
}
