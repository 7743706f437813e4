package dev.mallard.bridge.family;

import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.Finding;
import dev.mallard.bridge.family.model.account.AccountAddress;
import dev.mallard.bridge.family.model.guide.BridgeGuide;
import dev.mallard.bridge.family.model.traits.FamilyTraits;
import dev.mallard.chain.MessageId;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.apache.tuweni.bytes.Bytes;

/**
 * A family of chains with the bridge's contracts, as commands and the REST API use it.
 * Implementations are found by {@link ServiceLoader}. A family's operations accept only its own
 * chain files for the chain that they act on.
 */
public interface Family {
  FamilyTraits traits();

  /** Opens a chain of this family. Commands call {@link Chains#open} instead. */
  Deployment open(ChainDescriptor file, Access access) throws IOException;

  /** Returns the roles of a chain that this family has opened. */
  RolePort roles(Deployment chain) throws IOException;

  /** Parses the keys of a chain file, and records all errors in {@code fields}. */
  Optional<? extends ChainDescriptor> parse(TomlFields fields);

  /**
   * Parses an account's address.
   *
   * @throws IllegalArgumentException if the address is invalid or zero
   */
  AccountAddress parseAccount(String text);

  /**
   * Returns the account that a key acts as, or fails with the reason why it has none here. Sends no
   * request.
   */
  AccountAddress requireAccountOf(AccountKey key) throws IOException;

  /** Returns the account that a key acts as, or empty if it has none here. */
  default Optional<AccountAddress> accountOf(AccountKey key) {
    try {
      return Optional.of(requireAccountOf(key));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** Returns the chain at a URL, without sending a request. */
  Network network(URI rpc);

  /**
   * Connects to the chain of a file, whose deployment may be unfinished. Fails if the node serves
   * another chain.
   */
  Network network(ChainDescriptor file) throws IOException;

  /**
   * Describes a node's own deployment once for each of its endpoints. The list is empty for another
   * family's chain. The configured addresses take precedence over the chain files, because the node
   * runs with them.
   */
  List<? extends ChainDescriptor> describe(NodeConfig.Chain chain, List<ChainDescriptor> files);

  /**
   * Describes a remote deployment that has no chain file, by reading the addresses that node.toml
   * lacks from an endpoint.
   */
  ChainDescriptor locate(NodeConfig.Remote remote, URI rpc, Access access) throws IOException;

  /** Checks a node's own endpoints, as far as its connector's live checks do not. */
  List<Finding> checkEndpoints(NodeConfig.Chain chain);

  /** Decodes the reason that a message's recipient has given for a failure. */
  BridgeGuide.Revert explain(Bytes data);

  /** Writes an account of more than 20 bytes ([AVM-6]), or returns empty if the bytes are none. */
  default Optional<String> longAccount(Bytes account) {
    return Optional.empty();
  }

  /** Returns the name of an incoming transfer's delayed payout, unless payouts have numbers. */
  default Optional<BridgeAddress> payoutName(MessageId incoming) {
    return Optional.empty();
  }

  /** Reads a remote chain's validators and their endpoints, given only its StakeRegistry. */
  Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry) throws IOException;

  /** Returns the {@code routine.release-budget} of a new configuration, in native tokens. */
  default BigDecimal releaseBudget() {
    return new BigDecimal("0.1");
  }
}
