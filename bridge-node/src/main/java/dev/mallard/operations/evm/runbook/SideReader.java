package dev.mallard.operations.evm.runbook;

import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.EvmPauseSwitch;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.recover.RecoveryStep.Actor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads one chain's pauses and council for a recovery. It needs neither logs nor another chain. */
public final class SideReader {
  private static final RecoverySide.Switch MISSING =
      new RecoverySide.Switch(Optional.empty(), /* canPause= */ false, Optional.empty());

  private static final Set<String> FUNCTIONS =
      Set.of(
          "setPaused",
          "prolongPause",
          "cancel",
          "cancelRange",
          "announceReplacement",
          "reanchor",
          "renewTable");

  /**
   * The period during which validators keep voting for the same proposal, if several propose the
   * same call. Without it, one validator could split the votes by making duplicate proposals that
   * expire one after another.
   */
  private static final Duration VOTING_PERIOD = Duration.ofDays(7);

  /** How long a proposal must remain executable after its timelock has passed. */
  private static final Duration EXECUTION_TIME = Duration.ofDays(1);

  private SideReader() {}

  /**
   * Reads a chain's pauses and council. It omits the proposals that carry a validator set, because
   * verifying them needs the other chain.
   */
  public static RecoverySide read(DeployedChain chain, RsmId remote) throws IOException {
    return read(chain, remote, Optional.empty());
  }

  /**
   * Reads a chain's pauses and council.
   *
   * @param sets verifies the proposals that carry a validator set; without it, they are omitted
   */
  static RecoverySide read(DeployedChain chain, RsmId remote, Optional<SetProposals> sets)
      throws IOException {
    BigInteger number = BigInteger.valueOf(remote.value());
    Instant now = ChainTime.instant(ChainTime.now(chain.chain()));
    boolean hasBridge = !chain.file().bridge().equals(BridgeAddress.ZERO);
    Set<Actor> roles = EnumSet.noneOf(Actor.class);
    List<RecoverySide.Proposal> proposals = List.of();
    BridgeAddress admin = chain.read(chain.outboxReader().admin());
    Optional<CouncilClient> council = CouncilClient.at(chain, admin.toHex());
    if (council.isPresent()) {
      roles.add(Actor.ADMINISTRATOR);
      if (hasBridge && admin.equals(chain.read(chain.bridgeReader().guardian()))) {
        roles.add(Actor.GUARDIAN);
      }
      proposals = proposals(council.get(), now, sets);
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

  /**
   * Chooses one council proposal for each distinct call: a proposal that is already approved, or
   * else the oldest that will not expire before it can be approved and executed.
   */
  private static List<RecoverySide.Proposal> proposals(
      CouncilClient council, Instant now, Optional<SetProposals> sets) throws IOException {
    List<CouncilClient.Pending> pending =
        council.pending(known -> FUNCTIONS.contains(known.call().function()));
    if (pending.isEmpty()) {
      return List.of();
    }
    long period = VOTING_PERIOD.toSeconds();
    Instant periodEnd = Instant.ofEpochSecond((now.getEpochSecond() / period + 1) * period);
    Instant closesAtMin = periodEnd.plus(council.delay()).plus(EXECUTION_TIME);
    Map<List<String>, RecoverySide.Proposal> chosen = new LinkedHashMap<>();
    for (CouncilClient.Pending one :
        pending.stream().sorted(Comparator.comparing(one -> !one.isApproved())).toList()) {
      List<String> words = words(one.invocation());
      boolean hasTime = !one.closesAt().isBefore(closesAtMin);
      if (chosen.containsKey(words) || !(hasTime || one.isApproved())) {
        continue;
      }
      if (one.invocation().call().hasValidatorSet()
          && sets.filter(check -> check.isGenuine(council, one)).isEmpty()) {
        continue;
      }
      CouncilClient.Proposal read = council.proposal(one.id());
      boolean hasQuorum = read.approved().stake().compareTo(read.quorum().stake()) >= 0;
      // When a new epoch changes the stakes, a proposal's existing approvals can become enough. Its
      // timelock still starts only with a further vote.
      boolean isUsable =
          hasQuorum
              ? read.readyAt()
                  .filter(at -> at.plus(EXECUTION_TIME).isBefore(one.closesAt()))
                  .isPresent()
              : hasTime;
      if (isUsable) {
        chosen.put(
            words,
            new RecoverySide.Proposal(
                one.id(),
                words,
                read.readyAt().filter(_ -> hasQuorum),
                hasQuorum && read.isReady()));
      }
    }
    return List.copyOf(chosen.values());
  }

  /**
   * Returns a call's name and arguments, by which equal proposals are recognized. A call that
   * carries a validator set keeps only its chain argument: the rest is read from the chains, and
   * may change during the vote when an epoch ends.
   */
  private static List<String> words(CouncilCall.Invocation invocation) {
    List<String> arguments = invocation.arguments();
    return Stream.concat(
            Stream.of(invocation.call().name()),
            arguments.stream().limit(invocation.call().hasValidatorSet() ? 1 : arguments.size()))
        .toList();
  }
}
