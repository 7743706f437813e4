package dev.mallard.evm.runbook;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.evm.admin.AdminCalls;
import dev.mallard.evm.admin.CouncilCall;
import dev.mallard.evm.admin.CouncilClient;
import dev.mallard.evm.admin.EvmPauseSwitch;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.model.pause.Part;
import dev.mallard.family.model.recover.RecoverySide;
import dev.mallard.family.model.recover.RecoveryStep.Actor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads one chain's pauses and council for a recovery. It needs neither logs nor another chain. */
public final class SideReader {
  private static final RecoverySide.Switch MISSING =
      new RecoverySide.Switch(Optional.empty(), /* canPause= */ false, Optional.empty());

  private SideReader() {}

  /** Reads a side without the proposals of a validator set, which need the other chain. */
  public static RecoverySide read(DeployedChain chain, RsmId remote) throws IOException {
    return read(chain, remote, Optional.empty());
  }

  /**
   * Reads a side.
   *
   * @param calls verifies the proposals of a validator set
   */
  static RecoverySide read(DeployedChain chain, RsmId remote, Optional<AdminCalls> calls)
      throws IOException {
    BigInteger number = BigInteger.valueOf(remote.value());
    Instant now = ChainTime.instant(ChainTime.now(chain.chain()));
    boolean hasBridge = !chain.file().bridge().equals(BridgeAddress.ZERO);
    Set<Actor> roles = EnumSet.noneOf(Actor.class);
    List<RecoverySide.Proposal> proposals = List.of();
    String admin = callView(chain.outbox().admin());
    Optional<CouncilClient> council = CouncilClient.at(chain, admin);
    if (council.isPresent()) {
      roles.add(Actor.ADMINISTRATOR);
      if (hasBridge && admin.equalsIgnoreCase(callView(chain.bridge().guardian()))) {
        roles.add(Actor.GUARDIAN);
      }
      proposals = proposals(council.get(), remote, calls);
    }
    return new RecoverySide(
        chain.id(),
        remote,
        now,
        hasBridge ? new EvmPauseSwitch(chain, Part.TOKEN_BRIDGE, number).readAt(now) : MISSING,
        new EvmPauseSwitch(chain, Part.INBOX, number).readAt(now),
        roles,
        proposals);
  }

  private static List<RecoverySide.Proposal> proposals(
      CouncilClient council, RsmId remote, Optional<AdminCalls> calls) throws IOException {
    List<RecoverySide.Proposal> open = new ArrayList<>();
    for (CouncilClient.Proposal one : council.pendingProposals().reversed()) {
      boolean hasQuorum = one.approved().stake().compareTo(one.quorum().stake()) >= 0;
      // A new epoch can give a proposal its quorum, but only a vote starts its delay.
      if (one.invocation().isEmpty() || (hasQuorum && one.readyAt().isEmpty())) {
        continue;
      }
      CouncilCall call = one.invocation().get().call();
      List<String> words = new ArrayList<>(List.of(call.name()));
      words.addAll(one.invocation().get().arguments());
      if (call.hasValidatorSet()) {
        if (!words.get(1).equals(remote.toString()) || !isVerified(council, one.id(), calls)) {
          continue;
        }
        // The other arguments come from the chains, and the epoch may end during the vote.
        words = words.subList(0, 2);
      }
      open.add(
          new RecoverySide.Proposal(
              one.id(), List.copyOf(words), one.readyAt().filter(_ -> hasQuorum)));
    }
    open.sort(Comparator.comparing(one -> one.readyAt().isEmpty()));
    return open;
  }

  private static boolean isVerified(CouncilClient council, long id, Optional<AdminCalls> calls) {
    try {
      if (calls.isPresent()) {
        council.verifyProposal(id, calls.get());
      }
      return calls.isPresent();
    } catch (IOException refuted) {
      return false;
    }
  }
}
