package dev.mallard.operations.family;

import dev.mallard.chain.MessageId;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * A family of chains with the bridge's contracts, as commands and the REST API use it.
 * Implementations are found by {@link ServiceLoader}. A family's operations accept only its own
 * chain files for the chain that they act on.
 */
public interface Family {
  FamilyTraits traits();

  /** Opens a chain of this family. Commands call {@link Chains#open} instead. */
  default Deployment open(ChainDescriptor file, Access access) throws IOException {
    return open(file, access, EarlierRuns.NONE);
  }

  /**
   * Opens a chain for a command that sends. Its {@link Deployment#as} first finishes the account's
   * transactions that earlier runs have left pending.
   */
  Deployment open(ChainDescriptor file, Access access, EarlierRuns earlier) throws IOException;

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

  /**
   * Returns the account that a key acts as, but only if the key can sign for that account now. It
   * opens the chain only in a family whose accounts can change their signing keys.
   */
  default Optional<AccountAddress> controlledAccount(
      Chains chains, ChainDescriptor file, AccountKey key) throws IOException {
    return accountOf(key);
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

  /**
   * Runs those checks of a bridge node's own RPC endpoints that its connector's live checks do not
   * cover.
   */
  List<Finding> checkEndpoints(NodeConfig.Chain chain);

  /** Decodes the reason that a message's recipient has given for a failure. */
  BridgeGuide.Revert explain(Bytes data);

  /**
   * Formats an account of more than 20 bytes ([AVM-6]) in this family's notation. Returns empty if
   * the bytes are not such an account.
   */
  default Optional<String> longAccount(Bytes account) {
    return Optional.empty();
  }

  /**
   * How a TokenBridge that stores a record of each transfer derives the keys of these records
   * ([AVM-6]). The key of an outgoing transfer's record is called its ticket, and the transfer
   * carries it in the place of its refund address. Such a TokenBridge has at most one delayed
   * payout for each transfer.
   */
  @FunctionalInterface
  interface TicketScheme {
    /** Returns the key under which the TokenBridge stores an incoming transfer's delayed payout. */
    BridgeAddress ofPayout(MessageId incoming);
  }

  /**
   * Returns how the TokenBridge derives the keys under which it stores its records of transfers. It
   * is empty if the TokenBridge keeps no such records, and identifies its delayed payouts by
   * numbers.
   */
  default Optional<TicketScheme> tickets() {
    return Optional.empty();
  }

  /**
   * Returns whether a text has the form of a transaction id, or of another reference by which
   * {@link History#transfers} can find a transfer.
   */
  default boolean isTransferReference(String text) {
    return text.matches("(?i)0x[0-9a-f]{64}") || traits().notation().parseHash(text).isPresent();
  }

  /**
   * Checks that a user has identified a delayed payout in the way that this family's TokenBridge
   * does: by its number, or by its transfer's ID. If not, returns an error text to append to the
   * chain's name, such as "names a payout by its number".
   */
  default Optional<String> payoutNameError(String name) {
    return MessageId.parse(name).map(_ -> "names a payout by its number");
  }

  /**
   * Returns the given contracts, and any others that share a pause switch and guardian with them.
   */
  default Set<Part> pausedWith(Set<Part> contracts) {
    return contracts;
  }

  /** Returns the native tokens that an account must keep, and so cannot spend. */
  default BigDecimal minimumBalance() {
    return BigDecimal.ZERO;
  }

  /** Reads a remote chain's validators and their endpoints, given only its StakeRegistry. */
  Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry) throws IOException;

  /** Returns the {@code routine.release-budget} of a new configuration, in native tokens. */
  default BigDecimal releaseBudget() {
    return new BigDecimal("0.1");
  }
}
