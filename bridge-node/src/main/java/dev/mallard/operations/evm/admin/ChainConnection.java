package dev.mallard.operations.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.spi.Notation;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.connect.FirstSet;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.operations.flow.connect.Stages;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the transactions of the {@link Stages} by which an EVM chain registers a remote chain. */
public final class ChainConnection {
  private final WritableChain local;
  private final BigInteger remoteId;

  /** Creates the connection by which {@code local} registers the other chain. */
  public ChainConnection(WritableChain local, RsmId other) {
    this.local = local;
    this.remoteId = BigInteger.valueOf(other.value());
  }

  /**
   * Plans the opening of the stream to a chain of any family. The caller must already have checked
   * that the two deployments are compatible.
   */
  public Plan planOpening(Deployment remote) throws IOException {
    List<Step> steps = new ArrayList<>();
    Optional<ChainCapacity.Choice> limits = ChainCapacity.chooseLimits(local, remote);
    limits
        .filter(choice -> !choice.fitsAsRecorded())
        .ifPresent(choice -> steps.add(planBundleLimits(choice.fitting())));
    steps.addAll(
        planOpening(
            remoteOutboxForOpening(local, remote),
            remote.file().inbox(),
            remote.family().traits().notation(),
            describeLimits(limits)));
    return local.plan(steps).remaining();
  }

  private static String describeLimits(Optional<ChainCapacity.Choice> limits) {
    return limits
        .map(choice ->
            ", and permanently limit bundles to that chain to "
                + choice.fitting().gasMax()
                + " gas")
        .orElse("");
  }

  /**
   * Returns the remote Outbox address to pass to {@code Outbox.open}. A non-zero address selects
   * the version 2 format of attestations, and both chains must use the same format. The result is
   * therefore zero if the remote contracts are version 1, or have already opened their stream with
   * the version 1 format.
   */
  static BridgeAddress remoteOutboxForOpening(DeployedChain local, Deployment remote)
      throws IOException {

    boolean usesVersion2 =
        remote
            .outbox()
            .opening(local.id())
            .map(Opening::namesOutbox)
            .orElse(remote.outbox().hasOpening());
    return usesVersion2 ? remote.file().outbox() : BridgeAddress.ZERO;
  }

  private List<Step> planOpening(
      BridgeAddress outbox, BridgeAddress inbox, Notation notation, String limitsNote)
      throws IOException {
    if (!local.version().has(OPENING)) {
      return List.of();
    }
    return List.of(
        new Step(
                ("open the stream to "
                        + chainLabel(remoteId)
                        + " with its Inbox "
                        + notation.address(inbox))
                    + (outbox.equals(BridgeAddress.ZERO)
                        ? ""
                        : " and its Outbox " + notation.address(outbox))
                    + limitsNote,
                220_000,
                () -> local.firstEpoch(remoteId).signum() > 0,
                local.transaction(
                    local.outboxCall(
                        contract -> contract.open(remoteId, outbox.toHex(), inbox.toHex()))))
            .permanent(PermanentEffects.STREAM));
  }

  /** Returns the step that registers the remote chain's first validator set. */
  public Plan planRegistration(Deployment remote, FirstSet set) throws IOException {
    String note =
        local.version().has(OPENING)
            ? ""
            : describeLimits(ChainCapacity.chooseLimits(local, remote));
    return local.plan(List.of(planRegistration(set, note)));
  }

  private Step planRegistration(FirstSet set, String note) {
    NamedTable validators = set.validators();
    return new Step(
            set.describe() + note,
            200_000 + 9_000L * validators.table().size(),
            () ->
                !local
                    .read(local.inboxReader().stream(remoteId))
                    .epoch()
                    .equals(set.replacedEpoch()),
            local.transaction(
                local.inboxCall(
                    inbox -> inbox.addSource(remoteId, validators.toUpdate().toArray()))))
        .permanent(PermanentEffects.REMOTE_SET);
  }

  /**
   * Returns all steps that connect the local chain to a ledger, including completed steps. A ledger
   * has no tokens to register. It cannot be queried, so its validator set {@code remote} is
   * accepted without verification.
   */
  public Plan plan(NamedTable remote, BigInteger weiPerGas) throws IOException {
    RsmId ledger = remote.table().rsm();
    Comparison.requireNoError(DeploymentCheck.run(local));
    ChainCapacity.requireConnectable(local, ledger, remote.table().size());
    if (!local.receivesFrom(ledger)
        && ChainTime.now(local.chain()).longValueExact() > remote.endSeconds()) {
      throw new IOException(
          "the validator set in the file of chain "
              + remoteId
              + " has expired: have `mallard ledger describe` write the file again");
    }
    List<Step> steps =
        new ArrayList<>(
            planOpening(
                BridgeAddress.ZERO, SigningDomain.ofLedger(ledger).inbox(), Notation.HEX, ""));
    steps.add(planRegistration(new FirstSet(remote, BigInteger.ZERO), ""));
    steps.add(planPrice(remote.table(), GasNeeds.DEFAULT, weiPerGas));
    return local.plan(steps);
  }

  /**
   * Returns the step that lowers the bundle limits. It must run before the stream is opened,
   * because the limits cannot change afterwards.
   */
  private Step planBundleLimits(BundleLimits limits) {
    BigInteger gas = BigInteger.valueOf(limits.gasMax());
    return new Step(
        "limit bundles to "
            + chainLabel(remoteId)
            + " to "
            + gas
            + " gas, "
            + limits.entriesMax()
            + " entries and "
            + limits.payloadBytesMax()
            + " payload bytes (every validator of this chain must run a node version that supports"
            + " bundle limits)",
        () -> ChainCapacity.recordedLimits(local, remoteId).equals(limits),
        local.transaction(
            local.outboxCall(outbox ->
                outbox.setBundleLimits(
                    remoteId,
                    gas,
                    BigInteger.valueOf(limits.entriesMax()),
                    BigInteger.valueOf(limits.payloadBytesMax())))));
  }

  /**
   * Returns the step that sets the message price. Its description shows an example fee so that the
   * user can spot a wrong price, which the Outbox later allows to be changed only gradually.
   */
  public Step planPrice(StakeTable remote, GasNeeds remoteNeeds, BigInteger weiPerGas)
      throws IOException {
    long signers =
        MessageGas.signersMax(local.finalRegistry().table()) + MessageGas.signersMax(remote);
    long extra = MessageGas.needs(local.chain().stateGasAhead()).extraMessageGas(remoteNeeds);
    BigInteger messageGas =
        BigInteger.valueOf(local.read(local.outboxReader().messageGasFor(signers)))
            .add(BigInteger.valueOf(extra));
    String fee = MessagePrice.exampleFee(weiPerGas, messageGas.longValueExact());
    if (weiPerGas.compareTo(Price.WEI_PER_GAS_MAX) > 0) {
      throw MessagePrice.tooHigh(remote.rsm(), weiPerGas, local.currency());
    }
    return new Step(
        "set the price of messages to "
            + chainLabel(remoteId)
            + ": "
            + (fee + " " + local.currency().label())
            + (" per message with a gas limit of "
                + MessagePrice.EXAMPLE_GAS
                + " ("
                + Amounts.gwei(weiPerGas)
                + " per gas, and ")
            + (messageGas + " gas of overhead per message)"),
        () -> local.read(local.outboxReader().priceBounds(remoteId)).setAt().signum() > 0,
        local.transaction(
            local.outboxCall(outbox -> outbox.setPrice(remoteId, weiPerGas, messageGas))));
  }
}
