package dev.mallard.bridge.algorand;

import dev.mallard.bridge.algorand.account.AlgorandAccounts;
import dev.mallard.bridge.algorand.client.AlgorandChain;
import dev.mallard.bridge.algorand.client.AlgorandChainFile;
import dev.mallard.bridge.algorand.client.AlgorandTexts;
import dev.mallard.bridge.algorand.client.AlgorandWallet;
import dev.mallard.bridge.algorand.port.AlgorandDeployment;
import dev.mallard.bridge.algorand.port.AlgorandNetwork;
import dev.mallard.bridge.algorand.role.AlgorandRoles;
import dev.mallard.bridge.family.Access;
import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.Family;
import dev.mallard.bridge.family.MismatchException;
import dev.mallard.bridge.family.Network;
import dev.mallard.bridge.family.RolePort;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.chain.ChainListing;
import dev.mallard.bridge.family.model.Finding;
import dev.mallard.bridge.family.model.account.AccountAddress;
import dev.mallard.bridge.family.model.guide.BridgeGuide;
import dev.mallard.bridge.family.model.traits.FamilyTraits;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.registry.RegistryReader;
import dev.mallard.chain.algorand.internal.token.Tickets;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** The family of Algorand networks. */
public final class AlgorandFamily implements Family {
  private static final FamilyTraits TRAITS =
      new FamilyTraits(
          AlgorandProvider.FAMILY,
          new AlgorandNotation(),
          AlgorandChain.ALGO,
          AlgorandCapabilities.ALL,
          AlgorandTexts.ALL,
          AlgorandTexts.REMEDIES);

  @Override
  public FamilyTraits traits() {
    return TRAITS;
  }

  @Override
  public Deployment open(ChainDescriptor file, Access access) throws IOException {
    try {
      return AlgorandDeployment.open((AlgorandChainFile) file, access);
    } catch (IOException failed) {
      throw classify(failed);
    }
  }

  @Override
  public Optional<AlgorandChainFile> parse(TomlFields fields) {
    return AlgorandChainFile.parse(fields);
  }

  @Override
  public RolePort roles(Deployment chain) throws IOException {
    return new AlgorandRoles(((AlgorandDeployment) chain).chain());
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
    Algod algod =
        access == Access.COMMAND
            ? new Algod(rpc, "")
            : new Algod(rpc, "", AlgorandDeployment.THIRD_PARTY_TIMEOUT);
    try {
      AlgorandChainFile found = AlgorandChainFile.locate(remote.id(), rpc, algod, remote.inbox());
      if (!found.inbox().equals(remote.inbox())) {
        throw new IOException(
            "remote.inbox is not that deployment's Inbox, " + found.apps().inbox().id());
      }
      return found;
    } catch (IOException failed) {
      throw classify(failed);
    }
  }

  /** Returns a failure as a mismatch, unless it says nothing about the deployment. */
  private static IOException classify(IOException failure) {
    boolean isUnavailable =
        failure instanceof AlgodException
            ? !(failure instanceof AlgodException.NotFound)
            : failure.getCause() instanceof AlgodException;
    return isUnavailable ? failure : new MismatchException(failure);
  }

  /** The connector's live checks already test each algod. */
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
  public Optional<BridgeAddress> payoutName(MessageId incoming) {
    return Optional.of(Tickets.ofArrival(incoming.stream().source(), incoming.index()));
  }

  @Override
  public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    IOException failure = new IOException("no algod is configured");
    for (URI url : registry.rpcUrls()) {
      try {
        Algod algod = new Algod(url, "", AlgorandDeployment.THIRD_PARTY_TIMEOUT);
        AlgorandChain found =
            AlgorandChain.connect(
                AlgorandChainFile.locate(chain, url, algod, registry.address()), algod);
        AlgodPool pool =
            new AlgodPool(
                chain, found.file().genesisHash(), List.of(algod), InstantSource.system());
        return new RegistryReader(new BridgeState(pool, found.apps())).read();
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
