package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.Step;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;

/** The guardian's switch in one contract, for the traffic with one remote chain. */
public final class PauseSwitch {
  /** On version 2 a pause also sends an entry to the remote chain. */
  private static final long PAUSE_GAS = 250_000;

  private static final long RESUME_GAS = 60_000;

  /**
   * A chain whose newest block is older may show a pause, or the rest after one, that has ended.
   */
  private static final BigInteger IDLE_SECONDS = BigInteger.valueOf(600);

  private final ChainEnd end;
  private final Part part;
  private final BigInteger remote;

  /** All three contracts inherit the functions that are used here. */
  private final TokenBridge guarded;

  /** The contracts that have a switch. */
  public enum Part {
    TOKEN_BRIDGE("TokenBridge", "transfers to it are refused, and payouts from it wait"),
    INBOX("Inbox", "no message from it is delivered or retried"),
    OUTBOX("Outbox", "no message to it is accepted");

    private final String contract;
    private final String effect;

    Part(String contract, String effect) {
      this.contract = contract;
      this.effect = effect;
    }

    /** The contract's name. */
    @Override
    public String toString() {
      return contract;
    }
  }

  private PauseSwitch(ChainEnd end, Part part, BigInteger remote) {
    this.end = end;
    this.part = part;
    this.remote = remote;
    this.guarded =
        end.chain().load(TokenBridge::load, CouncilCall.address(end.file(), part.contract));
  }

  /** Those of some contracts, for each chain that is connected. */
  public static List<PauseSwitch> of(ChainEnd end, List<Part> parts) throws IOException {
    List<PauseSwitch> switches = new ArrayList<>();
    for (BigInteger remote : ContractViews.destinations(end.outbox())) {
      parts.forEach(part -> switches.add(new PauseSwitch(end, part, remote)));
    }
    return switches;
  }

  /** The id of the remote chain. */
  public long remote() {
    return remote.longValueExact();
  }

  /** Whether the newest block shows a pause. */
  public boolean isOn() throws IOException {
    return ask(guarded.isPaused(remote));
  }

  /** A sentence about its present state. */
  public String state() throws IOException {
    String subject = "The " + part + " of chain " + end.id();
    if (!isOn()) {
      return subject + " is not paused for chain " + remote + ".";
    }
    return subject
        + " is paused for chain "
        + remote
        + until().map(time -> " until " + ChainTime.instant(time)).orElse(", for at most 7 days")
        + ".";
  }

  /** Version 1 does not tell it. */
  private Optional<BigInteger> until() throws IOException {
    return end.version().has(NOTICE)
        ? Optional.of(ask(guarded.pausedUntil(remote)))
        : Optional.empty();
  }

  /** Who must turn it, if not the paying account. */
  public Optional<String> otherGuardian(boolean pauses) throws IOException {
    String guardian = ask(guarded.guardian());
    if (isSame(guardian, end.admin().address())) {
      return Optional.empty();
    }
    return Optional.of(
        "the guardian of the "
            + part
            + " of chain "
            + end.id()
            + " is "
            + guardian
            + (end.chain().isContract(guardian)
                ? ", a contract: have it call "
                    + guarded.getContractAddress()
                    + " with data "
                    + turning(pauses).encodeFunctionCall()
                : ": give its keystore with --key"));
  }

  /**
   * What begins a pause; nothing during one.
   *
   * @throws IOException if the contract refuses
   */
  public List<Step> pausing() throws IOException {
    ChainClient chain = end.chain();
    Step pause =
        new Step(
            "pause the " + part + " for chain " + remote + ": " + part.effect,
            PAUSE_GAS,
            () -> {
              if (!isOn()) {
                end.admin().send(guarded, BigInteger.ZERO, turning(true));
              }
            });
    Optional<String> refusal = end.admin().refusal(guarded, turning(true));
    if (refusal.isEmpty()) {
      return List.of(pause);
    }
    BigInteger now = ChainTime.now(chain);
    BigInteger fresh = ChainTime.newest(chain).add(IDLE_SECONDS);
    if (fresh.compareTo(now) < 0 && !lastsBeyond(now)) {
      return List.of(ChainTime.reaching(end.admin(), fresh), pause);
    }
    if (isOn()) {
      return List.of();
    }
    throw new IOException(
        "the "
            + part
            + " of chain "
            + end.id()
            + " cannot be paused for chain "
            + remote
            + ": "
            + refusal.get());
  }

  private boolean lastsBeyond(BigInteger time) throws IOException {
    Optional<BigInteger> until = until();
    if (until.isPresent() || !isOn()) {
      return until.filter(seconds -> seconds.compareTo(time) > 0).isPresent();
    }
    // On version 1 a pause lasts equally long from its newest event, prolonged or not.
    Optional<Log> begun = end.events(guarded, TokenBridge.PAUSED_EVENT, remote).newest();
    if (begun.isEmpty()) {
      return false;
    }
    BigInteger start =
        end.chain().block(begun.get().getBlockNumber().longValueExact()).getTimestamp();
    return start.add(ask(guarded.PAUSE_SECONDS_MAX())).compareTo(time) > 0;
  }

  /** What ends a pause, also one that the administrator has prolonged. */
  public List<Step> resuming() {
    return List.of(
        new Step(
            "resume the " + part + " for chain " + remote,
            RESUME_GAS,
            () -> !isOn(),
            end.transaction(guarded, turning(false))));
  }

  private RemoteFunctionCall<?> turning(boolean pauses) {
    return guarded.setPaused(remote, pauses);
  }
}
