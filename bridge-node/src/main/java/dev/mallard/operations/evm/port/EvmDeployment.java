package dev.mallard.operations.evm.port;

import dev.mallard.chain.spi.Notation;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.admin.EvmPauseSwitch;
import dev.mallard.operations.evm.admin.EvmRoles;
import dev.mallard.operations.evm.audit.EvmSnapshot;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.OpenedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ChainPreflight;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.node.PolledChain;
import dev.mallard.operations.evm.price.PriceFeed;
import dev.mallard.operations.evm.route.GasPoolContract;
import dev.mallard.operations.evm.route.RouteCarrier;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.evm.runbook.FactsReader;
import dev.mallard.operations.evm.transfer.EvmTransferTerms;
import dev.mallard.operations.evm.transfer.TokenList;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.GasPoolPort;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.InboxPort;
import dev.mallard.operations.family.OutboxPort;
import dev.mallard.operations.family.RegistryPort;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.TokenCarrier;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.connect.Administrator;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.operations.family.model.price.FeedAnswer;
import dev.mallard.operations.family.model.price.PriceCouncil;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The bridge's contracts on an opened EVM chain. */
public final class EvmDeployment implements OpenedChain {
  /**
   * The age up to which the newest block is no sign of a stall. Only for an older block is the
   * chain tested for whether it produces empty blocks.
   */
  private static final Duration BLOCK_AGE_USUAL = Duration.ofHours(2);

  private final DeployedChain chain;
  private final EarlierRuns earlier;
  private final EvmTransferTerms terms;
  private final TokenList tokens;
  private final PolledChain polled;
  private final List<RoutePort> routes;
  private final List<GasPoolPort> gasPools;
  private final Map<BridgeAddress, Wallet> wallets = new HashMap<>();

  public EvmDeployment(DeployedChain chain) {
    this(chain, Access.COMMAND, EarlierRuns.NONE);
  }

  private EvmDeployment(DeployedChain chain, Access access, EarlierRuns earlier) {
    this.chain = chain;
    this.earlier = earlier;
    this.terms = new EvmTransferTerms(chain, new EvmInbox(chain), access);
    this.polled = new PolledChain(chain);
    this.tokens = new TokenList(chain);
    this.routes = List.copyOf(RouteContract.listed(chain, access));
    this.gasPools = List.copyOf(GasPoolContract.listed(chain, access));
  }

  /**
   * Opens a chain with the client that suits the caller: a command, or requests that third parties
   * trigger.
   */
  public static EvmDeployment open(ChainFile file, Access access, EarlierRuns earlier)
      throws IOException {
    ChainClient client =
        switch (access) {
          case COMMAND -> ChainClient.connect(file);
          case THIRD_PARTIES -> ChainClient.openForThirdParties(file.id().value(), file.rpc());
        };
    return new EvmDeployment(new DeployedChain(file, client), access, earlier);
  }

  /**
   * Returns a command's deployment for an EVM chain file, for features that only EVM chains have.
   */
  public static EvmDeployment in(Chains chains, ChainFile file) throws IOException {
    return (EvmDeployment) chains.open(file);
  }

  /**
   * Returns a command's deployment for an EVM chain file without checking the chain id, for a
   * caller that reports a wrong id as a finding.
   */
  public static EvmDeployment uncheckedIn(Chains chains, ChainFile file) throws IOException {
    return (EvmDeployment) chains.openUnchecked(file);
  }

  @Override
  public DeployedChain chain() {
    return chain;
  }

  @Override
  public ChainFile file() {
    return chain.file();
  }

  @Override
  public OutboxPort outbox() {
    return new EvmOutbox(chain, polled);
  }

  @Override
  public InboxPort inbox() {
    return new EvmInbox(chain);
  }

  @Override
  public RegistryPort registry() {
    return new EvmRegistry(chain, polled);
  }

  @Override
  public TokenBridgePort tokenBridge() {
    return new EvmTokenBridge(chain, terms, tokens);
  }

  @Override
  public RolePort roles() {
    return new EvmRoles(chain);
  }

  @Override
  public List<RoutePort> routes() {
    return routes;
  }

  @Override
  public TokenCarrier carrier(RoutePort route) {
    return new RouteCarrier((RouteContract) route, terms);
  }

  @Override
  public List<GasPoolPort> gasPools() {
    return gasPools;
  }

  @Override
  public History history() {
    return new EvmHistory(chain, polled);
  }

  @Override
  public Snapshot pin(RsmId remote, Snapshot.Scope scope) throws IOException {
    PinnedChain newest = PinnedChain.newest(file(), chain.chain(), chain.version());
    return EvmSnapshot.pin(newest, remote, scope, EvmDeployment::new);
  }

  @Override
  public Snapshot pinFinalized(RsmId remote) throws IOException {
    return EvmSnapshot.pin(
        PinnedChain.finalized(chain), remote, Snapshot.Scope.STREAMS, EvmDeployment::new);
  }

  @Override
  public EvmPlanner as(AccountKey key) throws IOException {
    return new EvmPlanner(this, new WritableChain(file(), chain.chain(), wallet(key)));
  }

  @Override
  public List<Finding> check() throws IOException {
    return DeploymentCheck.run(chain);
  }

  /**
   * Returns who can replace an expired remote validator set. A replacement needs the administrators
   * of both the Inbox and the Outbox, so the weaker of the two is reported. A missing administrator
   * is the weakest, followed by an externally owned account.
   */
  @Override
  public Administrator administrator() throws IOException {
    List<BridgeAddress> admins =
        List.of(chain.read(chain.inboxReader().admin()), chain.read(chain.outboxReader().admin()));
    if (admins.contains(BridgeAddress.ZERO)) {
      return new Administrator.None();
    }
    for (BridgeAddress admin : admins) {
      if (!chain.chain().isContract(admin.toHex())) {
        return new Administrator.Account(
            Notation.HEX.address(admin), /* mayBeMultisignature= */ false, /* hasCouncil= */ true);
      }
    }
    return new Administrator.Contract();
  }

  @Override
  public void requireUsable(Consumer<String> warnings) throws IOException {
    ChainPreflight.require(chain.chain(), warnings);
  }

  @Override
  public synchronized void refresh() throws IOException {
    wallets.clear();
    ChainClient client = chain.chain();
    client.refresh();
    if (client.servedChainId() != client.chainId()) {
      throw new Refusal("the RPC of " + label() + " now serves another chain: correct it");
    }
  }

  private synchronized Wallet wallet(AccountKey key) throws IOException {
    Optional<BridgeAddress> account = Wallet.accountOf(key);
    if (account.isEmpty()) {
      return Wallet.readOnly(chain.chain(), key);
    }
    Wallet wallet = wallets.get(account.get());
    if (wallet == null) {
      wallet = Wallet.open(chain.chain(), key, earlier);
      wallets.put(account.get(), wallet);
    }
    return wallet;
  }

  @Override
  public Instant time() throws IOException {
    return ChainTime.instant(ChainTime.newest(chain.chain()));
  }

  @Override
  public Duration stalledFor() throws IOException {
    Duration age = Duration.between(time(), Instant.now());
    if (age.compareTo(BLOCK_AGE_USUAL) < 0) {
      return Duration.ZERO;
    }
    Optional<Boolean> declared = file().profile().hasEmptyBlocks();
    boolean hasEmptyBlocks =
        declared.isPresent()
            ? declared.get()
            : chain.chain().profile().hasEmptyBlocks().orElse(true);
    return hasEmptyBlocks ? age : Duration.ZERO;
  }

  @Override
  public boolean isContract(BridgeAddress address) throws IOException {
    return chain.chain().isContract(address.toHex());
  }

  @Override
  public void requireChain() throws IOException {
    chain.chain().requireChain(id());
  }

  @Override
  public void close() {
    tokens.close();
    chain.close();
  }

  static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }

  @Override
  public Governance governance(List<RsmId> remotes) throws IOException {
    return polled.governance(remotes);
  }

  @Override
  public Pause pause(Part part, BigInteger remote) throws IOException {
    return new EvmPauseSwitch(chain, part, remote).read();
  }

  @Override
  public Optional<RecoveryFacts> recovery(
      Chains chains, ChainDescriptor source, List<StandingProof> proofs) throws IOException {
    return source instanceof ChainFile file
        ? Optional.of(new FactsReader(chains, in(chains, file), this, proofs).read())
        : Optional.empty();
  }

  @Override
  public Optional<PriceCouncil> priceCouncil(RsmId destination, BridgeAddress key)
      throws IOException {
    return EvmPriceCouncil.read(chain, destination, key);
  }

  @Override
  public FeedAnswer feed(BridgeAddress feed) throws IOException {
    return PriceFeed.read(chain.chain(), feed);
  }
}
