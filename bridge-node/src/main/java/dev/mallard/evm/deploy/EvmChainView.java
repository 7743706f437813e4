package dev.mallard.evm.deploy;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.callAddressView;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.callViewIfImplemented;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.spi.Notation;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.RemoteSet;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.connect.Administrator;
import dev.mallard.family.connect.ChainView;
import dev.mallard.family.connect.Finding;
import dev.mallard.family.connect.GasCosts;
import dev.mallard.family.connect.HeldSet;
import dev.mallard.family.connect.MessagePrice;
import dev.mallard.family.connect.SourceLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;

/** Reads an EVM deployment's side of its connections. Closing it closes the deployment's client. */
public record EvmChainView(DeployedChain deployment) implements ChainView {
  /** The Outbox's {@code SIGNER_GAS}. */
  private static final long SIGNER_GAS = 4_400;

  /** The Outbox's {@code BACKLOG_GAS_MAX}, and as much again for exits under a notice. */
  private static final long BACKLOG_GAS_MAX = 2 * 24_000_000_000L;

  @Override
  public ChainDescriptor descriptor() {
    return deployment.file();
  }

  @Override
  public Notation notation() {
    return Notation.HEX;
  }

  @Override
  public Currency currency() {
    return Currency.EVM;
  }

  @Override
  public BigInteger now() throws IOException {
    return ChainTime.newest(deployment.chain());
  }

  @Override
  public List<Finding> checkDeployment() throws IOException {
    return DeploymentCheck.run(deployment);
  }

  /** An EVM Inbox can serve every source whose bundles {@link #fit}. */
  @Override
  public List<Finding> checkSource(ChainView source) {
    return List.of();
  }

  @Override
  public boolean hasOpening() throws IOException {
    return deployment.version().has(OPENING);
  }

  @Override
  public void requireCanOpen() throws IOException {
    BigInteger most = callView(deployment.outbox().DESTINATIONS_MAX());
    if (callViewIfImplemented(deployment.outbox().destinations(most.subtract(BigInteger.ONE)))
        .isPresent()) {
      throw new IOException(
          ("chain " + id() + " is already connected to " + most + " chains,")
              + " the most that its Outbox allows: use another deployment");
    }
  }

  @Override
  public SourceLimits limitsTo(RsmId destination) throws IOException {
    StakeRegistry registry = deployment.registry();
    boolean canLower = !ChainCapacity.hasVersion1Limits(deployment);
    BigInteger toArrive =
        callView(registry.tableSeconds()).subtract(callView(registry.epochSecondsMax()));
    return new SourceLimits(
        id(),
        callView(registry.validatorsMax()).intValueExact(),
        canLower ? ChainCapacity.recordedLimits(deployment, number(destination)) : BundleLimits.V1,
        canLower,
        new SourceLimits.Backlog(
            BACKLOG_GAS_MAX / MessagePrice.MESSAGE_GAS_MIN,
            !deployment.version().has(ContractsFeature.BACKLOG_IN_GAS),
            DeploymentCheck.seconds(toArrive).toSeconds()));
  }

  @Override
  public BundleLimits fit(SourceLimits source) throws IOException {
    return ChainCapacity.fit(source, deployment.chain());
  }

  @Override
  public GasCosts gasCosts() throws IOException {
    return new GasCosts(deployment.chain().feePerGasWithMinimum(), BigInteger.ZERO, SIGNER_GAS);
  }

  @Override
  public BigInteger epoch() throws IOException {
    return callView(deployment.registry().epoch());
  }

  @Override
  public StakeTable finalSet() throws IOException {
    return deployment.finalRegistry().table();
  }

  @Override
  public Optional<NamedTable> validatorSet(BigInteger epoch) throws IOException {
    return RemoteSet.of(deployment, epoch);
  }

  @Override
  public Optional<ChainView.Opening> opening(RsmId destination) throws IOException {
    BigInteger remote = number(destination);
    BigInteger firstEpoch = deployment.firstEpoch(remote);
    return firstEpoch.signum() == 0
        ? Optional.empty()
        : Optional.of(
            new ChainView.Opening(
                firstEpoch,
                deployment.outboxAt(remote),
                callAddressView(deployment.outbox().inboxAt(remote))));
  }

  @Override
  public boolean isOpenInFinalBlock(RsmId destination) throws IOException {
    return deployment.isOpenInFinalBlock(number(destination));
  }

  @Override
  public boolean hasPrice(RsmId destination) throws IOException {
    return ContractState.priceBounds(deployment.outbox(), number(destination)).setAt().signum() > 0;
  }

  @Override
  public boolean isFree(RsmId destination) throws IOException {
    // A quote reverts without a price, and while the backlog is full.
    BigInteger zero = BigInteger.ZERO;
    return callViewIfImplemented(deployment.outbox().quote(number(destination), zero, zero, zero))
        .equals(Optional.of(zero));
  }

  @Override
  public ChainView.Position sent(RsmId destination) throws IOException {
    var stream = ContractState.outgoing(deployment.outbox(), number(destination));
    return new ChainView.Position(stream.count(), stream.acc());
  }

  @Override
  public Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException {
    try {
      return new SentSearch(deployment, number(destination)).at(count).map(SentSearch.Sent::acc);
    } catch (IOException pruned) {
      // Tell pruned logs from an unreachable chain: this call throws only for the latter.
      long _ = deployment.chain().latestBlock();
      return Optional.empty();
    }
  }

  @Override
  public ChainView.Position accepted(RsmId source) throws IOException {
    var stream = ContractState.incoming(deployment.inbox(), number(source));
    return new ChainView.Position(stream.count(), stream.acc());
  }

  @Override
  public Optional<HeldSet> heldSet(RsmId source) throws IOException {
    Inbox inbox = deployment.inbox();
    BigInteger remote = number(source);
    for (int read = 0; read < HeldSet.READS_MAX; read++) {
      BigInteger epoch = ContractState.incoming(inbox, remote).epoch();
      if (epoch.signum() == 0) {
        return Optional.empty();
      }
      BigInteger end = callView(inbox.tableEnd(remote));
      // If the Inbox has adopted another set meanwhile, the expiry may belong to that one.
      if (ContractState.incoming(inbox, remote).epoch().equals(epoch)) {
        var table = ContractState.stakeTable(inbox, remote, epoch);
        List<BridgeAddress> keys = table.keys().stream().map(BridgeAddress::fromHex).toList();
        return Optional.of(
            new HeldSet(
                epoch, end, new HeldSet.Members(keys, table.stakes(), table.u(), table.r())));
      }
    }
    throw HeldSet.keepsChanging(id());
  }

  @Override
  public boolean isCapped(RsmId source, HeldSet held, long genuineEnd) throws IOException {
    if (!deployment.version().has(REWIND)) {
      return false;
    }
    String missing =
        "the RPC of chain "
            + id()
            + " lacks the log of a validator set's arrival: use one that keeps logs";
    Log arrival =
        deployment
            .events(deployment.inbox(), Inbox.TABLETAKENUP_EVENT, number(source))
            .newest()
            .orElseThrow(() -> new IOException(missing));
    BigInteger longest = callView(deployment.inbox().tableSecondsMax(number(source)));
    BigInteger arrivedAt =
        deployment.chain().block(arrival.getBlockNumber().longValueExact()).getTimestamp();
    return held.end().equals(arrivedAt.add(longest));
  }

  @Override
  public Optional<BigInteger> raisedCap(RsmId source) throws IOException {
    if (!deployment.version().has(REWIND)) {
      return Optional.empty();
    }
    BigInteger usual = callView(deployment.inbox().TABLE_SECONDS_MAX());
    return Optional.of(callView(deployment.inbox().tableSecondsMax(number(source))))
        .filter(cap -> cap.compareTo(usual) > 0);
  }

  @Override
  public Optional<BigInteger> replacements(RsmId source) throws IOException {
    return deployment.version().has(REWIND)
        ? Optional.of(ContractState.recoveryOf(deployment.inbox(), number(source)).replacements())
        : Optional.empty();
  }

  /** A replacement needs the administrators of both contracts, so this returns the weaker one. */
  @Override
  public Administrator administrator() throws IOException {
    List<BridgeAddress> admins =
        List.of(
            callAddressView(deployment.inbox().admin()),
            callAddressView(deployment.outbox().admin()));
    if (admins.contains(BridgeAddress.ZERO)) {
      return new Administrator.None();
    }
    for (BridgeAddress admin : admins) {
      if (!deployment.chain().isContract(admin.toHex())) {
        return new Administrator.Account(
            notation().address(admin), /* mayBeMultisignature= */ false, /* hasCouncil= */ true);
      }
    }
    return new Administrator.Contract();
  }

  @Override
  public BridgeAddress tokenBridge() {
    return deployment.file().bridge();
  }

  @Override
  public BridgeAddress boundBridge(RsmId remote) throws IOException {
    return deployment.peer(number(remote));
  }

  @Override
  public void close() {
    deployment.close();
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }
}
