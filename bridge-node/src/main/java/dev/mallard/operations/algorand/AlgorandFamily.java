package dev.mallard.operations.algorand;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.algorand.client.AlgorandAccounts;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandTexts;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.algorand.port.AlgorandDeployment;
import dev.mallard.operations.algorand.port.AlgorandNetwork;
import dev.mallard.operations.algorand.port.AlgorandPlanner;
import dev.mallard.operations.algorand.token.WrappedAssets;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.traits.BlockRules;
import dev.mallard.operations.family.model.traits.DeferredExecution;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** The family of Algorand networks. */
public final class AlgorandFamily implements Family {
  /**
   * The size of a response that reports a message's failure, without the message's payload that it
   * repeats. It consists of the response's fixed fields, and an ABI-encoded reason.
   */
  private static final int ANSWER_BYTES = 32 + 100;

  /**
   * The limits on reading blocks. An algod has no index: it serves one block for each request, and
   * searches up to 1,000 blocks for a transaction. After the network has halted, each block's
   * timestamp catches up by at most 25 s.
   */
  private static final BlockRules BLOCKS =
      new BlockRules(
          /* blocksPerQuery= */ 1,
          /* blocksKept= */ 1_000,
          /* lookupsMax= */ 2,
          /* catchUpRate= */ 2);

  private static final FamilyTraits TRAITS =
      new FamilyTraits(
          AlgorandProvider.FAMILY,
          new AlgorandNotation(),
          Bytes32.SIZE,
          AlgorandChain.ALGO,
          WrappedAssets.RULES,
          AlgorandPrices.RULES,
          BLOCKS,
          Optional.of(new DeferredExecution(InboxClient.ARGUMENT_BYTES_MAX - ANSWER_BYTES)),
          AlgorandTexts.ALL,
          AlgorandTexts.REMEDIES);

  @Override
  public FamilyTraits traits() {
    return TRAITS;
  }

  @Override
  public Deployment open(ChainDescriptor file, Access access, EarlierRuns earlier)
      throws IOException {
    try {
      return AlgorandDeployment.open((AlgorandChainFile) file, access, earlier);
    } catch (IOException failed) {
      throw classify(failed);
    }
  }

  @Override
  public Optional<AlgorandChainFile> parse(TomlFields fields) {
    return AlgorandChainFile.parse(fields);
  }

  @Override
  public AccountAddress parseAccount(String text) {
    Address address = Address.parse(text.toUpperCase(Locale.ROOT));
    if (address.equals(Address.ZERO)) {
      throw new IllegalArgumentException("it is the zero address");
    }
    return AlgorandAccounts.of(address);
  }

  @Override
  public AccountAddress requireAccountOf(AccountKey key) throws IOException {
    return AlgorandAccounts.of(AlgorandWallet.requireAddress(key));
  }

  /**
   * Reads the chain to see whether the key can sign for its account, because an Algorand account
   * may have been rekeyed to another key.
   */
  @Override
  public Optional<AccountAddress> controlledAccount(
      Chains chains, ChainDescriptor file, AccountKey key) throws IOException {
    AlgorandWallet wallet = ((AlgorandPlanner) chains.open(file).as(key)).wallet();
    return !wallet.isReadOnly() && wallet.signingObstacle(wallet.account()).isPresent()
        ? Optional.empty()
        : accountOf(key);
  }

  @Override
  public Network network(URI rpc) {
    return new AlgorandNetwork(rpc);
  }

  @Override
  public Network network(ChainDescriptor file) throws IOException {
    return new AlgorandNetwork((AlgorandChainFile) file);
  }

  @Override
  public List<AlgorandChainFile> describe(NodeConfig.Chain chain, List<ChainDescriptor> files) {
    ChainListing listing =
        ChainDescriptor.find(files, chain.id())
            .map(ChainDescriptor::listing)
            .orElse(ChainListing.NONE);
    return AlgorandChainFile.of(chain).stream().map(own -> own.with(listing)).toList();
  }

  @Override
  public AlgorandChainFile locate(NodeConfig.Remote remote, URI rpc, Access access)
      throws IOException {
    try {
      AlgorandChainFile found =
          AlgorandChain.locate(remote.id(), rpc, access, remote.inbox()).file();
      if (!found.inbox().equals(remote.inbox())) {
        throw new IOException(
            "remote.inbox is not that deployment's Inbox, " + found.apps().inbox().id());
      }
      return found;
    } catch (IOException failed) {
      throw classify(failed);
    }
  }

  /**
   * Wraps a failure in a {@link MismatchException}, meaning a wrong deployment. A failed request to
   * algod stays as it is, because it says nothing about the deployment, unless algod reports an
   * object as not found.
   */
  private static IOException classify(IOException failure) {
    boolean isUnavailable =
        failure instanceof AlgodException
            ? !(failure instanceof AlgodException.NotFound)
            : failure.getCause() instanceof AlgodException;
    return isUnavailable ? failure : new MismatchException(failure);
  }

  /** Returns no findings, because the connector's own health checks already test each algod. */
  @Override
  public List<Finding> checkEndpoints(NodeConfig.Chain chain) {
    return List.of();
  }

  @Override
  public BridgeGuide.Revert explain(Bytes data) {
    // An application gives its reason as plain text.
    return new BridgeGuide.Revert(
        "Error",
        "the application failed with: "
            + Printable.of(new String(data.toArray(), StandardCharsets.US_ASCII)));
  }

  @Override
  public Optional<String> longAccount(Bytes account) {
    return Optional.of(account)
        .filter(bytes -> bytes.size() == Bytes32.SIZE)
        .map(bytes -> new Address(Bytes32.wrap(bytes)).toString());
  }

  @Override
  public Optional<TicketScheme> tickets() {
    return Optional.of(incoming -> Tickets.ofArrival(incoming.stream().source(), incoming.index()));
  }

  @Override
  public boolean isTransferReference(String text) {
    return Family.super.isTransferReference(text) || text.matches("(?i)0x[0-9a-f]{40}");
  }

  @Override
  public Optional<String> payoutNameError(String name) {
    return MessageId.parse(name).isPresent()
        ? Optional.empty()
        : Optional.of("names a payout by its transfer's ID");
  }

  /**
   * Returns all contracts, because Algorand's applications share one pause switch and one guardian.
   */
  @Override
  public Set<Part> pausedWith(Set<Part> contracts) {
    return Set.of(Part.values());
  }

  @Override
  public BigDecimal minimumBalance() {
    return BigDecimal.valueOf(Deposits.ACCOUNT, AlgorandChain.ALGO.decimals());
  }

  @Override
  public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    IOException failure = new IOException("no algod is configured");
    for (URI url : registry.rpcUrls()) {
      try {
        return AlgorandChain.locate(chain, url, Access.THIRD_PARTIES, registry.address())
            .verified()
            .registry();
      } catch (IOException failed) {
        failure = failed;
      }
    }
    throw failure;
  }

  @Override
  public BigDecimal releaseBudget() {
    return BigDecimal.TWO;
  }
}
