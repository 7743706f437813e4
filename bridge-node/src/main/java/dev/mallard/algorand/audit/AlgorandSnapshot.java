package dev.mallard.algorand.audit;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.node.ConnectionReader;
import dev.mallard.algorand.node.GovernanceNotices;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.RegistryState;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.token.PeerBox;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import dev.mallard.config.input.Amounts;
import dev.mallard.family.Deployment;
import dev.mallard.family.Snapshot;
import dev.mallard.family.model.audit.AuditReport;
import dev.mallard.family.model.audit.OpenItem;
import dev.mallard.family.model.audit.StreamFault;
import dev.mallard.family.model.audit.TokenAccounts;
import dev.mallard.family.model.audit.TokenAccounts.Escrow;
import dev.mallard.family.model.audit.TokenAccounts.Supply;
import dev.mallard.family.model.guide.StakeCoverage;
import dev.mallard.family.model.guide.StakeSource;
import dev.mallard.family.model.message.Lookup;
import dev.mallard.family.model.stream.StreamEnds;
import dev.mallard.family.model.stream.StreamEnds.Certified;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An Algorand network after one round. Only scans of boxes can read a past round, so it holds their
 * results in memory.
 */
public final class AlgorandSnapshot implements Snapshot {
  /** How many blocks a check before a transfer reads for the last certificate. */
  private static final int QUICK_CERTIFICATE_ROUNDS = 32;

  /** As many blocks as an ordinary algod keeps. */
  private static final int CERTIFICATE_ROUNDS = 1_000;

  private static final BigInteger STAKE_SCALE =
      BigInteger.TEN.pow(Amounts.NATIVE_DECIMALS - AlgorandChain.ALGO.decimals());

  private final Deployment deployment;
  private final AlgorandChain chain;
  private final RsmId remote;
  private final RoundBoxes boxes;
  private final AlgorandStreams streams;
  private @Nullable Tokens tokens;

  /** The part of the state that a check of the streams does not need. */
  private record Tokens(Optional<PeerBox> peer, Instant time, AlgorandTokenAccounts accounts) {}

  private AlgorandSnapshot(
      Deployment deployment, AlgorandChain chain, RsmId remote, int certificateRounds)
      throws IOException {
    this.deployment = deployment;
    this.chain = chain;
    this.remote = remote;
    this.boxes = RoundBoxes.newest(chain);
    this.streams = new AlgorandStreams(boxes, remote, certificateRounds);
  }

  /** Pins the newest round. */
  public static Snapshot pin(Deployment deployment, AlgorandChain chain, RsmId remote)
      throws IOException {
    return RoundBoxes.retry(
        chain.id(),
        () -> new AlgorandSnapshot(deployment, chain, remote, QUICK_CERTIFICATE_ROUNDS));
  }

  @Override
  public Snapshot advance() throws IOException {
    TokenClient bridge = chain.tokens().client();
    return RoundBoxes.retry(
        chain.id(),
        () -> {
          AlgorandSnapshot next =
              new AlgorandSnapshot(deployment, chain, remote, CERTIFICATE_ROUNDS);
          next.tokens = next.readTokens(bridge);
          return next;
        });
  }

  private Tokens tokens() throws IOException {
    if (tokens == null) {
      tokens = readTokens(chain.tokens().client());
    }
    return tokens;
  }

  private Tokens readTokens(TokenClient bridge) throws IOException {
    Optional<PeerBox> peer =
        boxes.one(bridge.id(), 'p', Bytes.ofUnsignedLong(remote.value()), PeerBox::decode);
    TokenBoxes read = TokenBoxes.read(boxes, bridge.id());
    Instant time = chain.algod().block(boxes.round()).timestamp();
    return new Tokens(
        peer, time, new AlgorandTokenAccounts(read, new Reserves(chain, bridge), streams, time));
  }

  @Override
  public Deployment deployment() {
    return deployment;
  }

  @Override
  public StreamEnds streams() {
    return streams.ends();
  }

  /** Every block of Algorand is final. */
  @Override
  public boolean isCanonical() {
    return true;
  }

  @Override
  public boolean isCatchingUp() throws IOException {
    return chain.algod().status().isCatchingUp();
  }

  @Override
  public Optional<String> readSent(Predicate<OutboxEntry> reader) throws IOException {
    return streams.readSent(reader);
  }

  @Override
  public Lookup<Certified> lastCertificate() throws IOException {
    return streams.lastCertificate();
  }

  /** Every block of Algorand is final. */
  @Override
  public Lookup<StreamFault> findReorg(Snapshot destination) {
    return new Lookup.NotYet<>();
  }

  @Override
  public TokenAccounts accounts() throws IOException {
    return tokens().accounts().read();
  }

  @Override
  public List<OpenItem> openItems() throws IOException {
    return tokens().accounts().openItems();
  }

  @Override
  public Escrow escrow(BridgeAddress token) throws IOException {
    return tokens().accounts().escrow(token);
  }

  @Override
  public Optional<Supply> supply(BridgeAddress origin) throws IOException {
    return tokens().accounts().supply(origin);
  }

  @Override
  public boolean isRefundable(Hash32 refund) throws IOException {
    return tokens().accounts().isRefundable(refund);
  }

  @Override
  public boolean isKept(OutboxEntry answer) throws IOException {
    return tokens().accounts().isKept(answer);
  }

  /** Algorand's Inbox cannot be rewound. */
  @Override
  public boolean isVoid(Hash32 entry) {
    return false;
  }

  @Override
  public AuditReport.Chain summary() throws IOException {
    RegistryState registry =
        chain
            .reader()
            .registryState()
            .orElseThrow(() ->
                new IOException("the deployment on " + chain.file().label() + " is unfinished"))
            .value();
    int validators =
        deployment
            .registry()
            .validatorSet(BigInteger.valueOf(registry.epoch()))
            .map(set -> set.table().size())
            .orElse(0);
    return new AuditReport.Chain(
        chain.id(),
        boxes.round(),
        tokens().time(),
        registry.epoch(),
        validators,
        BigInteger.valueOf(registry.activeStake() - registry.slashedStake()).multiply(STAKE_SCALE),
        Optional.of(BigInteger.valueOf(registry.stakeFloor()).multiply(STAKE_SCALE)),
        streams.remoteSetExpiry(),
        roles(),
        GovernanceNotices.read(new ConnectionReader(chain), List.of(remote)),
        new AuditReport.ValidatorSource(
            new StakeCoverage(StakeSource.BONDS, Optional.empty()), Optional.empty()),
        tokens().peer().map(PeerBox::freeSlots),
        AlgorandChain.ALGO.label(),
        deployment.label(),
        chain.file().title());
  }

  /** The Outbox names both roles for all applications. */
  private List<AuditReport.Roles> roles() throws IOException {
    BridgeReader.Globals globals = chain.reader().globals();
    Address admin = globals.admin();
    Address guardian = globals.settings().guardian();
    var display = Optional.of(new AuditReport.Roles.Display(admin.toString(), guardian.toString()));
    return Stream.of("Outbox", "Inbox", "TokenBridge")
        .map(name ->
            new AuditReport.Roles(
                name, shortForm(admin), /* isCouncil= */ false, shortForm(guardian), display))
        .toList();
  }

  private static BridgeAddress shortForm(Address role) {
    return role.bytes().isZero() ? BridgeAddress.ZERO : ShortAddresses.ofAccount(role);
  }
}
