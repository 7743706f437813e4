package dev.mallard.operations.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.operations.evm.client.ContractViews.isSame;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.internal.contracts.GuardedReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.pause.CooldownException;
import dev.mallard.operations.family.model.pause.NotGuardianException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;

/** The guardian's pause switch in one contract, for the traffic with one remote chain. */
public final class EvmPauseSwitch {
  /**
   * The gas estimate for a pause, which on version 2 contracts also sends an entry to the remote
   * chain.
   */
  private static final long PAUSE_GAS = 250_000;

  private static final int SELECTOR_BYTES = 4;

  /**
   * The age of the newest block, in seconds, beyond which the chain counts as idle. Contract calls
   * are simulated at that block's timestamp, so on an idle chain a pause, or the cooldown after it,
   * can appear to last although it has ended.
   */
  private static final BigInteger IDLE_SECONDS = BigInteger.valueOf(600);

  private final DeployedChain deployment;
  private final Part part;
  private final BigInteger remote;

  /**
   * The TokenBridge's reader serves all three contracts, which inherit the same pause functions.
   */
  private final GuardedReader reader;

  private final ContractViews newest;

  public EvmPauseSwitch(DeployedChain deployment, Part part, BigInteger remote) {
    this.deployment = deployment;
    this.part = part;
    this.remote = remote;
    this.reader =
        new TokenBridgeReader(
            BridgeAddress.fromHex(CouncilCall.address(deployment.file(), part.toString())));
    this.newest = ContractViews.latest(deployment.chain());
  }

  private boolean isPaused() throws IOException {
    return newest.read(reader.isPaused(remote));
  }

  public Pause read() throws IOException {
    boolean isPaused = isPaused();
    return new Pause(
        isPaused,
        isPaused ? pausedUntil().map(ChainTime::instant) : Optional.empty(),
        Optional.empty());
  }

  /**
   * Returns the time at which the pause ends, in epoch seconds, or empty for version 1 contracts,
   * which do not expose it.
   */
  private Optional<BigInteger> pausedUntil() throws IOException {
    return deployment.version().has(NOTICE)
        ? Optional.of(newest.read(reader.pausedUntil(remote)))
        : Optional.empty();
  }

  /**
   * Plans the start or the end of a pause. Resuming also ends a pause that the administrator has
   * prolonged.
   */
  public Plan plan(Wallet wallet, boolean pauses) throws IOException {
    requireGuardian(wallet, pauses);
    return wallet.plan(
        pauses
            ? planPause(wallet)
            : List.of(
                new Step(
                    "resume the " + part + " for " + chainLabel(remote),
                    () -> !isPaused(),
                    wallet.transaction(setPausedCall(false)))));
  }

  private void requireGuardian(Wallet wallet, boolean pauses) throws IOException {
    String guardian = newest.read(reader.guardian()).toHex();
    if (isSame(guardian, wallet.address())) {
      return;
    }
    throw new NotGuardianException(
        "the guardian of the "
            + part
            + " of "
            + deployment.file().label()
            + " is "
            + guardian
            + (deployment.chain().isContract(guardian)
                ? ", a contract: have it call "
                    + reader.contract().toHex()
                    + " with data "
                    + setPausedCall(pauses).data()
                    + "; for a Safe, use --export"
                : ": give its keystore with --key"));
  }

  /**
   * Returns the steps that start a pause; none if the contract is already paused.
   *
   * @throws CooldownException if the last pause is too recent
   */
  private List<Step> planPause(Wallet wallet) throws IOException {
    ChainClient chain = deployment.chain();
    Work call =
        wallet.confirmedTransaction(setPausedCall(true), Contention.REPEATABLE, this::isPaused);
    Step pause =
        new Step(
            "pause the " + part + " for " + chainLabel(remote) + ": " + part.effect(),
            PAUSE_GAS,
            call.unless(this::isPaused));
    Optional<RefusedException> refusal = simulatePause(wallet.address());
    if (refusal.isEmpty()) {
      return List.of(pause);
    }
    BigInteger now = ChainTime.now(chain);
    BigInteger fresh = ChainTime.newest(chain).add(IDLE_SECONDS);
    if (fresh.compareTo(now) < 0 && !lastsBeyond(now) && !coolsDownBeyond(refusal.get(), now)) {
      return List.of(ChainTime.planBlockAt(wallet, fresh), pause);
    }
    if (isPaused()) {
      return List.of();
    }
    String message =
        "the "
            + part
            + " of "
            + deployment.file().label()
            + " cannot be paused for "
            + chainLabel(remote)
            + ": "
            + refusal.get().getMessage();
    throw isCooldown(refusal.get()) ? new CooldownException(message) : new IOException(message);
  }

  private Optional<RefusedException> simulatePause(String guardian) throws IOException {
    try {
      String _ =
          deployment.chain().call(guardian, reader.contract().toHex(), setPausedCall(true).data());
      return Optional.empty();
    } catch (RefusedException refused) {
      return Optional.of(refused);
    }
  }

  /**
   * Returns whether a pause was refused because of the cooldown that follows the previous pause.
   * Some RPCs omit the revert data. That counts as the cooldown too, since no other rule refuses a
   * guardian.
   */
  private static boolean isCooldown(RefusedException refusal) {
    byte[] data = refusal.revertData();
    return data.length == 0 || new ContractErrors().nameOf(data).equals("PausedTooRecently");
  }

  /**
   * Returns whether the contract is not paused, and the refusal says that the guardian's cooldown
   * between pauses ends after {@code time}.
   */
  private boolean coolsDownBeyond(RefusedException refusal, BigInteger time) throws IOException {
    return cooldownEnd(refusal).filter(end -> end.compareTo(time) > 0).isPresent() && !isPaused();
  }

  private static Optional<BigInteger> cooldownEnd(RefusedException refusal) {
    byte[] data = refusal.revertData();
    return isCooldown(refusal) && data.length > SELECTOR_BYTES
        ? Optional.of(new BigInteger(1, data, SELECTOR_BYTES, data.length - SELECTOR_BYTES))
        : Optional.empty();
  }

  private boolean lastsBeyond(BigInteger time) throws IOException {
    return end().filter(seconds -> seconds.compareTo(time) > 0).isPresent();
  }

  /**
   * Returns the time at which the pause ends, in epoch seconds. Version 1 contracts do not expose
   * that time, so for a running pause it is derived from their logs.
   */
  private Optional<BigInteger> end() throws IOException {
    Optional<BigInteger> until = pausedUntil();
    if (until.isPresent() || !isPaused()) {
      return until;
    }
    // Version 1 does not expose when a pause ends. Both starting and prolonging a pause emit
    // Paused, so it ends PAUSE_SECONDS_MAX after the newest such event.
    Optional<Log> begun =
        deployment.events(reader.contract(), TokenBridge.PAUSED_EVENT, remote).newest();
    if (begun.isEmpty()) {
      return Optional.empty();
    }
    BigInteger start =
        BigInteger.valueOf(
            deployment.chain().timeOf(begun.get().getBlockNumber().longValueExact()));
    return Optional.of(start.add(newest.read(reader.pauseSecondsMax())));
  }

  /** Reads the pause and the guardian's cooldown, as a block of the given time would see them. */
  public RecoverySide.Switch readAt(Instant now) throws IOException {
    Optional<Instant> end = end().map(ChainTime::instant).filter(now::isBefore);
    if (end.isPresent()) {
      return new RecoverySide.Switch(end, /* canPause= */ false, Optional.empty());
    }
    Optional<RefusedException> refusal = simulatePause(newest.read(reader.guardian()).toHex());
    Optional<Instant> cooldown =
        refusal.flatMap(EvmPauseSwitch::cooldownEnd).map(ChainTime::instant);
    boolean canPause = refusal.isEmpty() || cooldown.filter(now::isAfter).isPresent();
    return new RecoverySide.Switch(end, canPause, cooldown.filter(_ -> !canPause));
  }

  private EncodedCall setPausedCall(boolean pauses) {
    return EncodedCall.toBridge(reader.contract(), guarded -> guarded.setPaused(remote, pauses));
  }
}
