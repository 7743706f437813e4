package dev.mallard.operations.algorand.port;

import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.algorand.audit.AlgorandSnapshot;
import dev.mallard.operations.algorand.claim.AlgorandPayouts;
import dev.mallard.operations.algorand.claim.Claimant;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.connect.AppCheck;
import dev.mallard.operations.algorand.node.AssetDirectory;
import dev.mallard.operations.algorand.node.ConnectionReader;
import dev.mallard.operations.algorand.node.GovernanceNotices;
import dev.mallard.operations.algorand.pause.AlgorandPauseSwitch;
import dev.mallard.operations.algorand.role.AlgorandRoles;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.InboxPort;
import dev.mallard.operations.family.OutboxPort;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.RegistryPort;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.connect.Administrator;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The bridge's applications on an opened Algorand network, where every block is final. */
public final class AlgorandDeployment implements Deployment {

  private final AlgorandChain unverified;
  private final Access access;
  private final EarlierRuns earlier;
  private final AssetDirectory assets;
  private final AtomicReference<@Nullable ConnectionReader> connections = new AtomicReference<>();
  private volatile @Nullable AlgorandChain verified;
  private volatile @Nullable TokenReader tokens;

  public AlgorandDeployment(AlgorandChain connected) {
    this(connected, EarlierRuns.NONE);
  }

  private AlgorandDeployment(AlgorandChain connected, EarlierRuns earlier) {
    this(connected, Access.COMMAND, earlier);
    this.verified = connected;
  }

  private AlgorandDeployment(AlgorandChain unverified, Access access, EarlierRuns earlier) {
    this.earlier = earlier;
    this.access = access;
    this.unverified = unverified;
    this.assets = new AssetDirectory(unverified.file());
  }

  /**
   * Opens a network. For a command, it verifies the deployment at once. For REST clients, it sends
   * no request until the first use.
   */
  public static AlgorandDeployment open(AlgorandChainFile file, Access access, EarlierRuns earlier)
      throws IOException {
    return switch (access) {
      case COMMAND -> new AlgorandDeployment(AlgorandChain.connect(file), earlier);
      case THIRD_PARTIES ->
          new AlgorandDeployment(AlgorandChain.unverified(file, access), access, earlier);
    };
  }

  /** Returns the chain. The first use verifies the network and the programs, unless opening did. */
  public AlgorandChain chain() throws IOException {
    AlgorandChain known = verified;
    if (known == null) {
      known = unverified.verified();
      verified = known;
    }
    return known;
  }

  /** Returns the reader of the TokenBridge, whose application id never changes. */
  TokenReader tokens() throws IOException {
    TokenReader known = tokens;
    if (known == null) {
      known = chain().tokens();
      tokens = known;
    }
    return known;
  }

  /**
   * Returns the shared reader of connections. It is created only once, because it caches the newest
   * block's time.
   */
  ConnectionReader connections() throws IOException {
    ConnectionReader created = new ConnectionReader(chain());
    return Objects.requireNonNullElse(connections.compareAndExchange(null, created), created);
  }

  Claimant claimant(Optional<AlgorandWallet> payer) throws IOException {
    return new Claimant(this, chain(), tokens(), payer);
  }

  AlgorandPayouts payouts(Optional<AlgorandWallet> payer) throws IOException {
    return new AlgorandPayouts(claimant(payer));
  }

  Access access() {
    return access;
  }

  AssetDirectory assets() {
    return assets;
  }

  @Override
  public AlgorandChainFile file() {
    return unverified.file();
  }

  @Override
  public OutboxPort outbox() {
    return new AlgorandOutbox(this);
  }

  @Override
  public InboxPort inbox() {
    return new AlgorandInbox(this);
  }

  @Override
  public RegistryPort registry() {
    return new AlgorandRegistry(this);
  }

  @Override
  public TokenBridgePort tokenBridge() {
    return new AlgorandTokenBridge(this);
  }

  @Override
  public RolePort roles() throws IOException {
    return new AlgorandRoles(chain());
  }

  @Override
  public History history() {
    return new AlgorandHistory(this);
  }

  @Override
  public Planner as(AccountKey key) throws IOException {
    return new AlgorandPlanner(this, chain().wallet(key).withAuthorizer().resolving(earlier));
  }

  @Override
  public Snapshot pin(RsmId remote, Snapshot.Scope scope) throws IOException {
    return AlgorandSnapshot.pin(this, chain(), remote, scope);
  }

  @Override
  public Optional<Snapshot> scan(RsmId remote) {
    return Optional.empty();
  }

  @Override
  public Snapshot pinFinalized(RsmId remote) throws IOException {
    return pin(remote, Snapshot.Scope.STREAMS);
  }

  @Override
  public Instant time() throws IOException {
    return chain().time();
  }

  @Override
  public Duration stalledFor() throws IOException {
    return chain().status().sinceLastRound();
  }

  @Override
  public void requireChain() {
    // There is nothing to check here: every read goes through chain(), which verifies the network.
  }

  @Override
  public List<Finding> check() throws IOException {
    return AppCheck.run(chain());
  }

  /**
   * Returns the administrator as a single account. An Algorand address does not show whether it
   * belongs to a multisignature account.
   */
  @Override
  public Administrator administrator() throws IOException {
    var admin = chain().reader().globals().admin();
    return admin.bytes().isZero()
        ? new Administrator.None()
        : new Administrator.Account(
            admin.toString(), /* mayBeMultisignature= */ true, /* hasCouncil= */ false);
  }

  @Override
  public void requireUsable(Consumer<String> warnings) throws IOException {
    if (chain().status().isCatchingUp()) {
      throw new IOException(
          label() + ": its algod is catching up; wait until it is in sync. Nothing was sent");
    }
  }

  @Override
  public void refresh() throws IOException {
    verified = unverified.verified();
  }

  @Override
  public void close() {
    // An algod client holds no connection.
  }

  static BigInteger unsigned(long value) {
    return new BigInteger(Long.toUnsignedString(value));
  }

  @Override
  public Governance governance(List<RsmId> remotes) throws IOException {
    return GovernanceNotices.read(connections(), remotes);
  }

  /**
   * Returns the one pause switch that all applications share, named after the TokenBridge. It
   * exists once the Inbox is connected to the remote chain.
   */
  @Override
  public List<Part> switches(List<Part> contracts, BigInteger remote) throws IOException {
    return inbox().stream(new RsmId(remote.longValueExact())).isConnected()
        ? List.of(Part.TOKEN_BRIDGE)
        : List.of();
  }

  @Override
  public Pause pause(Part part, BigInteger remote) throws IOException {
    return new AlgorandPauseSwitch(chain(), new RsmId(remote.longValueExact())).read();
  }
}
