package dev.mallard.algorand.connect;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.message.EventSearch;
import dev.mallard.algorand.token.AlgorandTokenView;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.app.BridgeApps;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.BridgeReader.At;
import dev.mallard.chain.algorand.internal.app.Deployer;
import dev.mallard.chain.algorand.internal.app.RegistryRules;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.app.StoredTable;
import dev.mallard.chain.algorand.internal.app.StreamBox;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.spi.Notation;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.connect.Administrator;
import dev.mallard.family.connect.ChainView;
import dev.mallard.family.connect.Finding;
import dev.mallard.family.connect.Finding.Code;
import dev.mallard.family.connect.GasCosts;
import dev.mallard.family.connect.HeldSet;
import dev.mallard.family.connect.Severity;
import dev.mallard.family.connect.SourceLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads an Algorand deployment's side of its connections. Every block of Algorand is final. */
public record AlgorandView(AlgorandChain chain) implements ChainView {
  private static final int DESTINATIONS_MAX = 14;

  /** Eight segments of 500 messages, and as many again for exits under a notice ([AVM-6]). */
  private static final long BACKLOG_MESSAGES_MAX = 2 * 4_000;

  private static final Duration USUAL_CAP = Duration.ofDays(31);

  @Override
  public ChainDescriptor descriptor() {
    return chain.file();
  }

  @Override
  public Notation notation() {
    return new AlgorandNotation();
  }

  @Override
  public Currency currency() {
    return AlgorandChain.ALGO;
  }

  @Override
  public BigInteger now() throws IOException {
    Algod algod = chain.algod();
    return BigInteger.valueOf(algod.block(algod.status().lastRound()).timestamp().getEpochSecond());
  }

  /** {@link AlgorandChain#connect} has already verified the network and the programs. */
  @Override
  public List<Finding> checkDeployment() throws IOException {
    String part = "contracts of chain " + id();
    if (chain.reader().registryState().isEmpty()) {
      return List.of(
          new Finding(
              Code.DEPLOYMENT_UNFINISHED,
              Severity.ERROR,
              part,
              "the deployment is unfinished",
              "repeat `mallard deploy`"));
    }
    BridgeApps apps = chain.apps();
    BridgeReader.Globals globals = chain.reader().globals();
    List<Finding> findings = new ArrayList<>();
    findings.add(
        new Finding(
            Code.DEPLOYMENT,
            Severity.OK,
            part,
            ("Outbox " + apps.outbox().id() + ", Inbox " + apps.inbox().id())
                + (" and StakeRegistry "
                    + apps.registry().id()
                    + " have programs that this release serves;")
                + (" their administrator is " + globals.admin()),
            ""));
    String remedy = "deploy a successor bridge, and move to it as docs/ALGORAND.md describes";
    AlgorandChain.oldContracts(globals)
        .ifPresent(old -> findings.addAll(Finding.weaknesses(part, old, remedy)));
    for (String shortened : ShortenedDelays.describe(globals.settings())) {
      findings.add(
          new Finding(
              Code.SHORTENED_DELAY,
              Severity.WARNING,
              part,
              shortened,
              "do not bridge assets of value"));
    }
    return findings;
  }

  @Override
  public List<Finding> checkSource(ChainView source) throws IOException {
    return SourceRules.check(source, this);
  }

  @Override
  public boolean hasOpening() {
    return true;
  }

  @Override
  public void requireCanOpen() throws IOException {
    if (chain.reader().globals().destinations().size() >= DESTINATIONS_MAX) {
      throw new IOException(
          ("chain " + id() + " is already connected to " + DESTINATIONS_MAX + " chains,")
              + " the most that its Outbox allows: use another deployment");
    }
    Optional<NamedTable> current = validatorSet(epoch());
    if (current.isPresent() && current.get().endSeconds() <= now().longValueExact()) {
      throw new IOException(
          ("the validator set of chain " + id() + " has expired:")
              + " run its nodes until they begin a new epoch");
    }
  }

  @Override
  public SourceLimits limitsTo(RsmId destination) throws IOException {
    RegistryRules rules = settings().rules();
    return new SourceLimits(
        id(),
        Math.toIntExact(rules.validatorsMax()),
        stream(destination).map(StreamBox::limits).orElse(BundleLimits.V1),
        true,
        new SourceLimits.Backlog(
            BACKLOG_MESSAGES_MAX, false, rules.tableSeconds() - rules.epochSecondsMax()));
  }

  /** The Inbox accepts 64 hashes at once, which no bundle exceeds. Gas and size do not matter. */
  @Override
  public BundleLimits fit(SourceLimits source) throws IOException {
    long _ = SourceRules.pages(source, settings());
    return source.bundles();
  }

  @Override
  public GasCosts gasCosts() throws IOException {
    return AlgorandPrices.costs(chain.algod().transactionParams().minFee());
  }

  @Override
  public BigInteger epoch() throws IOException {
    return unsigned(chain.reader().registryState().map(state -> state.value().epoch()).orElse(0L));
  }

  @Override
  public StakeTable finalSet() throws IOException {
    return validatorSet(epoch())
        .orElseThrow(() -> new IOException("chain " + id() + " has no epoch yet"))
        .table();
  }

  @Override
  public Optional<NamedTable> validatorSet(BigInteger epoch) throws IOException {
    if (epoch.signum() == 0 || epoch.bitLength() >= Long.SIZE) {
      return Optional.empty();
    }
    return chain
        .reader()
        .localTable(id(), new Epoch(epoch.longValueExact()))
        .map(stored -> new NamedTable(stored.value().table(), stored.value().end()));
  }

  @Override
  public Optional<ChainView.Opening> opening(RsmId destination) throws IOException {
    return stream(destination)
        .map(box ->
            new ChainView.Opening(
                unsigned(box.firstEpoch()), box.remoteOutbox(), box.remoteInbox()));
  }

  @Override
  public boolean isOpenInFinalBlock(RsmId destination) throws IOException {
    return stream(destination).isPresent();
  }

  @Override
  public boolean hasPrice(RsmId destination) throws IOException {
    return stream(destination).isPresent();
  }

  @Override
  public boolean isFree(RsmId destination) throws IOException {
    return stream(destination).filter(box -> box.price() == 0).isPresent();
  }

  @Override
  public ChainView.Position sent(RsmId destination) throws IOException {
    return stream(destination)
        .map(box -> new ChainView.Position(unsigned(box.count()), box.acc()))
        .orElse(ChainView.Position.START);
  }

  @Override
  public Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException {
    MessageId entry = new MessageId(new StreamId(id(), destination), count);
    return new EventSearch(chain).sent(entry, Optional.empty(), (_, sent) -> sent.acc()).found();
  }

  @Override
  public ChainView.Position accepted(RsmId source) throws IOException {
    return source(source)
        .map(box -> new ChainView.Position(unsigned(box.count()), box.acc()))
        .orElse(ChainView.Position.START);
  }

  @Override
  public Optional<HeldSet> heldSet(RsmId source) throws IOException {
    return trusted(source).map(Trusted::held);
  }

  /** The Inbox keeps a set as it arrived, with the expiry that it had before the cap. */
  @Override
  public boolean isCapped(RsmId source, HeldSet held, long genuineEnd) throws IOException {
    return trusted(source)
            .filter(set -> set.held().equals(held))
            .orElseThrow(() -> HeldSet.keepsChanging(id()))
            .statedEnd()
        == genuineEnd;
  }

  private record Trusted(HeldSet held, long statedEnd) {}

  private Optional<Trusted> trusted(RsmId source) throws IOException {
    for (int read = 0; read < HeldSet.READS_MAX; read++) {
      Optional<SourceBox> state = source(source);
      if (state.isEmpty()) {
        return Optional.empty();
      }
      Optional<StoredTable> stored = chain.reader().trustedTable(source, state.get());
      if (stored.isPresent()) {
        HeldSet held =
            new HeldSet(
                unsigned(state.get().epoch()),
                unsigned(state.get().tableEnd()),
                HeldSet.Members.of(stored.get().table()));
        return Optional.of(new Trusted(held, stored.get().end()));
      }
    }
    throw HeldSet.keepsChanging(id());
  }

  @Override
  public Optional<BigInteger> raisedCap(RsmId source) throws IOException {
    return source(source)
        .map(SourceBox::tableSecondsMax)
        .filter(cap -> cap > USUAL_CAP.toSeconds())
        .map(BigInteger::valueOf);
  }

  @Override
  public Optional<BigInteger> replacements(RsmId source) throws IOException {
    return Optional.of(unsigned(source(source).map(SourceBox::replacements).orElse(0L)));
  }

  /** An address does not show whether it is a multisignature account, so each counts as one key. */
  @Override
  public Administrator administrator() throws IOException {
    var admin = chain.reader().globals().admin();
    return admin.bytes().isZero()
        ? new Administrator.None()
        : new Administrator.Account(
            admin.toString(), /* mayBeMultisignature= */ true, /* hasCouncil= */ false);
  }

  @Override
  public BridgeAddress tokenBridge() throws IOException {
    return tokens().bridge();
  }

  @Override
  public BridgeAddress boundBridge(RsmId remote) throws IOException {
    return tokens().peer(remote).orElse(BridgeAddress.ZERO);
  }

  AlgorandTokenView tokens() throws IOException {
    return new AlgorandTokenView(chain, chain.tokens());
  }

  @Override
  public void close() {
    // An algod client holds no connection.
  }

  Deployer.Settings settings() throws IOException {
    return chain.reader().globals().settings();
  }

  private Optional<StreamBox> stream(RsmId destination) throws IOException {
    return chain.reader().stream(destination).map(At::value);
  }

  private Optional<SourceBox> source(RsmId source) throws IOException {
    return chain.reader().source(source).map(At::value);
  }

  private static BigInteger unsigned(long value) {
    return new BigInteger(Long.toUnsignedString(value));
  }
}
