package dev.mallard.operations.evm;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.spi.Notation;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.check.RpcChecks;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.connector.EvmChain;
import dev.mallard.operations.evm.message.MessageReceipts;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.port.EvmNetwork;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.price.PriceRules;
import dev.mallard.operations.family.model.token.TokenRules;
import dev.mallard.operations.family.model.traits.BlockRules;
import dev.mallard.operations.family.model.traits.FamilyTexts;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.family.model.traits.Remedies;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** The family of EVM chains. */
public final class EvmFamily implements Family {
  private static final FamilyTexts TEXTS =
      new FamilyTexts(
          "Address",
          "0[xX].*|[0-9a-fA-F]+",
          "rpc",
          "",
          List.of(
              "--finality",
              "--profile",
              "--stake-module",
              "--validator-contract",
              "--validator",
              "--unbonding-days",
              "--trusting-days"),
          List.of(
              "Next: mallard validator join --bond AMOUNT --key OWNER.json",
              "      (without --bond where the chain's own stake counts; on Sonic and QBFT chains with"
                  + " --authorization)"),
          Optional.empty(),
          Map.of(FamilyTexts.Feature.OPT_IN, "receive tokens without an opt-in"));

  private static final FamilyTraits TRAITS =
      new FamilyTraits(
          ChainDescriptor.DEFAULT_FAMILY,
          Notation.HEX,
          BridgeAddress.ADDRESS_BYTES,
          Currency.EVM,
          TokenRules.EVM,
          PriceRules.EVM,
          BlockRules.DEFAULT,
          /* deferredExecution= */ Optional.empty(),
          TEXTS,
          Remedies.DEFAULT);

  @Override
  public FamilyTraits traits() {
    return TRAITS;
  }

  @Override
  public Deployment open(ChainDescriptor file, Access access, EarlierRuns earlier)
      throws IOException {
    return EvmDeployment.open((ChainFile) file, access, earlier);
  }

  @Override
  public Optional<ChainFile> parse(TomlFields fields) {
    return ChainFile.parse(fields);
  }

  @Override
  public AccountAddress parseAccount(String text) {
    BridgeAddress address = Eip55.parse(text);
    return new AccountAddress(
        TRAITS.name(), Eip55.checksummed(address), address, Bytes.wrap(address.toBytes()));
  }

  @Override
  public AccountAddress requireAccountOf(AccountKey key) throws IOException {
    return parseAccount(key.evmAddress().toHex());
  }

  @Override
  public Network network(URI rpc) {
    return new EvmNetwork(rpc);
  }

  @Override
  public Network network(ChainDescriptor file) throws IOException {
    return new EvmNetwork((ChainFile) file);
  }

  @Override
  public List<ChainFile> describe(NodeConfig.Chain chain, List<ChainDescriptor> files) {
    if (!(chain.familyConfig() instanceof EvmChain own)) {
      return List.of();
    }
    Optional<ChainFile> file = ChainDescriptor.find(ChainFile.among(files), chain.id());
    BridgeAddress bridge =
        own.bridge().or(() -> file.map(ChainFile::bridge)).orElse(BridgeAddress.ZERO);
    ChainListing listing = file.map(ChainFile::listing).orElse(ChainListing.NONE);
    return own.rpcUrls().stream()
        .map(rpc ->
            new ChainFile(
                chain.id(),
                rpc,
                own.outbox(),
                own.inbox(),
                own.registry(),
                bridge,
                own.deploymentBlock(),
                List.of(),
                own.profile(),
                listing,
                Optional.empty(),
                file.map(ChainFile::applications).orElse(ListedApplications.NONE)))
        .toList();
  }

  @Override
  public ChainFile locate(NodeConfig.Remote remote, URI rpc, Access access) throws IOException {
    long id = remote.id().value();
    try (ChainClient chain =
        access == Access.COMMAND
            ? ChainClient.connect(rpc)
            : ChainClient.openForThirdParties(id, rpc)) {
      long served = access == Access.COMMAND ? chain.chainId() : chain.servedChainId();
      if (served != id) {
        throw new MismatchException.WrongChain(
            "the RPC serves chain " + served + ", not " + id, served);
      }
      // The configured address of the Inbox or of the registry may be wrong. A later check of the
      // deployment reports that.
      BridgeAddress registry = remote.registry().orElseThrow().address();
      Optional<BridgeAddress> named =
          ContractViews.latest(chain).readIfImplemented(new InboxReader(remote.inbox()).outbox());
      BridgeAddress outbox =
          named.isPresent() ? named.get() : DeployedChain.outboxOf(registry, chain);
      return new ChainFile(
          remote.id(),
          rpc,
          outbox,
          remote.inbox(),
          registry,
          remote.bridge().orElse(BridgeAddress.ZERO),
          1,
          List.of());
    }
  }

  @Override
  public List<Finding> checkEndpoints(NodeConfig.Chain chain) {
    return new RpcChecks(chain, EvmChain.of(chain).orElseThrow()).run();
  }

  @Override
  public BridgeGuide.Revert explain(Bytes data) {
    return MessageReceipts.explain(data);
  }

  @Override
  public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    // The validator set read here is only advisory, so it need not be final. The INSTANT profile
    // reads it at the newest block, whatever the chain's finality rule.
    return new RegistryReader(chain, registry.address(), registry.rpcUrls(), ChainProfile.INSTANT)
        .read();
  }
}
