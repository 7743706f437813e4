package dev.mallard.algorand.audit;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.node.GovernanceNotices;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.RegistryState;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.token.PeerBox;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import dev.mallard.config.input.Amounts;
import dev.mallard.family.Deployment;
import dev.mallard.family.audit.AuditReport;
import dev.mallard.family.audit.AuditedChain;
import dev.mallard.family.audit.TokenAccounts;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** An Algorand network after one round. */
record AlgorandSnapshot(
    AlgorandChain chain,
    long round,
    Instant time,
    AlgorandStreams streams,
    TokenAccounts tokens,
    Optional<PeerBox> peer)
    implements AuditedChain.Snapshot {
  /** As many blocks as an ordinary algod keeps. */
  private static final int CERTIFICATE_ROUNDS = 1_000;

  private static final BigInteger STAKE_SCALE =
      BigInteger.TEN.pow(Amounts.NATIVE_DECIMALS - AlgorandChain.ALGO.decimals());

  static AlgorandSnapshot read(AlgorandChain chain, RsmId remote) throws IOException {
    TokenClient bridge = chain.tokens().client();
    RoundBoxes boxes = RoundBoxes.newest(chain);
    AlgorandStreams streams = new AlgorandStreams(boxes, remote, CERTIFICATE_ROUNDS);
    Optional<PeerBox> peer =
        boxes.one(bridge.id(), 'p', Bytes.ofUnsignedLong(remote.value()), PeerBox::decode);
    TokenBoxes tokens = TokenBoxes.read(boxes, bridge.id());
    Instant time = chain.algod().block(boxes.round()).timestamp();
    return new AlgorandSnapshot(
        chain,
        boxes.round(),
        time,
        streams,
        new AlgorandTokenAccounts(tokens, new Reserves(chain, bridge), streams, time),
        peer);
  }

  @Override
  public Deployment stakes() {
    return new AlgorandDeployment(chain);
  }

  @Override
  public AuditReport.Chain summary() throws IOException {
    RegistryState registry =
        chain
            .reader()
            .registryState()
            .orElseThrow(
                () -> new IOException("the deployment on chain " + chain.id() + " is unfinished"))
            .value();
    int validators =
        new AlgorandDeployment(chain)
            .registry()
            .validatorSet(BigInteger.valueOf(registry.epoch()))
            .map(set -> set.table().size())
            .orElse(0);
    return new AuditReport.Chain(
        chain.id(),
        round,
        time,
        registry.epoch(),
        validators,
        BigInteger.valueOf(registry.activeStake() - registry.slashedStake()).multiply(STAKE_SCALE),
        Optional.of(BigInteger.valueOf(registry.stakeFloor()).multiply(STAKE_SCALE)),
        streams.remoteSetExpiry(),
        roles(),
        GovernanceNotices.read(chain, List.of(streams.outgoing().destination())),
        new AuditReport.ValidatorSource(
            new StakeCoverage(StakeSource.BONDS, Optional.empty()), Optional.empty()),
        peer.map(PeerBox::freeSlots),
        AlgorandChain.ALGO.label());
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
