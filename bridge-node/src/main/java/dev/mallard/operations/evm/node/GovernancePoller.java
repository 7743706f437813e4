package dev.mallard.operations.evm.node;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.audit.GovernanceReader;
import dev.mallard.operations.evm.audit.ProposalTokens;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.price.PriceNotices;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Polls one chain's governance with few requests. While only proposals are pending, a poll only
 * searches for events that can cause a warning, and reads the contracts' state again if they have
 * changed. Not thread-safe.
 */
public final class GovernancePoller {
  /**
   * The longest time between two reads of the state. Events alone are not enough: a validator set
   * expires without one, and an RPC may omit logs.
   */
  private static final Duration AGE_MAX = Duration.ofMinutes(10);

  /**
   * Replaces {@link #AGE_MAX} while a council proposal is open. It is shorter than a node's regular
   * poll interval.
   */
  private static final Duration PROPOSAL_AGE_MAX = Duration.ofSeconds(55);

  /** The depth of a reorg that a poll notices. A deeper one shows after {@link #AGE_MAX}. */
  private static final int REORG_BLOCKS = 32;

  /**
   * The topics of the events that make a poll read the state again. An event that several contracts
   * emit, such as {@code Paused}, is listed once, because its topic is the same in all.
   */
  private static final List<Hash32> EVENTS =
      Stream.of(
              Outbox.ADMINCHANGED_EVENT,
              Outbox.PAUSED_EVENT,
              Outbox.CONNECTED_EVENT,
              Outbox.PRICESET_EVENT,
              Outbox.REPLACEMENTANNOUNCED_EVENT,
              Outbox.REMOTENOTICECHANGED_EVENT,
              Inbox.TABLEREPLACED_EVENT,
              Inbox.TABLETAKENUP_EVENT,
              Inbox.UNWOUND_EVENT,
              Council.PROPOSED_EVENT,
              Council.AGREED_EVENT,
              Council.MADE_EVENT)
          .map(event -> Hash32.fromHex(EventEncoder.encode(event)))
          .toList();

  /** The maximum number of a council's newest proposals that each poll reads. */
  private static final int PROPOSALS_MAX = 32;

  private final List<RsmId> remotes;
  private final PriceNotices prices = new PriceNotices();
  private final Map<BridgeAddress, TokenMetadata> tokens = ProposalTokens.newCache();
  private @Nullable Snapshot last;

  /**
   * The result of a full read, and what later polls compare to decide whether it still holds.
   *
   * @param contracts the addresses whose events can change the result
   * @param events the events in the blocks just before the read; empty if the RPC refused the query
   */
  private record Snapshot(
      Governance governance,
      long block,
      Instant blockTime,
      Instant wallTime,
      List<String> contracts,
      Optional<Set<Log>> events) {}

  GovernancePoller(List<RsmId> remotes) {
    this.remotes = List.copyOf(remotes);
  }

  /** Returns the pending governance actions at the newest block. This call blocks. */
  public Governance read(PinnedChain chain) throws IOException {
    Snapshot known = last;
    last = null;
    Snapshot current = known != null && isValid(known, chain) ? known : snapshot(chain);
    // The result is cached only if all its warnings are about weaknesses, proposals or prices.
    // Other warnings change as time passes, or end with an event that a poll does not search for.
    if (current.governance().notices().stream()
        .allMatch(notice ->
            notice.kind() == Governance.Kind.WEAKNESS
                || notice.kind() == Governance.Kind.PROPOSAL
                || notice.kind().isAboutPrice())) {
      last = current;
    }
    return current.governance();
  }

  private Snapshot snapshot(PinnedChain chain) throws IOException {
    Set<String> unique = new LinkedHashSet<>(chain.admins());
    chain.guardedReaders().values().forEach(reader -> unique.add(reader.contract().toHex()));
    List<String> contracts = List.copyOf(unique);
    // Read the events before the state, so that the next poll notices a reorg between the two.
    Optional<Set<Log>> events = events(chain, chain.block(), contracts);
    return new Snapshot(
        GovernanceReader.read(chain, remotes, PROPOSALS_MAX, prices, tokens),
        chain.block(),
        chain.time(),
        Instant.now(),
        contracts,
        events);
  }

  private boolean isValid(Snapshot known, PinnedChain chain) {
    Duration ageMax =
        known.governance().of(Governance.Kind.PROPOSAL).isEmpty() ? AGE_MAX : PROPOSAL_AGE_MAX;
    return known.events().isPresent()
        && chain.block() >= known.block()
        && isRecent(known.wallTime(), Instant.now(), ageMax)
        && isRecent(known.blockTime(), chain.time(), ageMax)
        && !prices.isSearchDue(GovernanceReader.now(chain))
        && events(chain, known.block(), known.contracts()).equals(known.events());
  }

  private static boolean isRecent(Instant then, Instant now, Duration ageMax) {
    return Duration.between(then, now).abs().compareTo(ageMax) < 0;
  }

  /**
   * Returns the events from {@link #REORG_BLOCKS} before {@code readBlock} to the newest block.
   * Every poll searches that whole range, in case the RPC omitted a log earlier. Returns empty if
   * the RPC refuses the query.
   */
  private static Optional<Set<Log>> events(
      PinnedChain chain, long readBlock, List<String> contracts) {
    try {
      List<Log> logs =
          chain
              .chain()
              .blocks()
              .logs(contracts.stream().map(BridgeAddress::fromHex).toList(), List.of(EVENTS))
              .poll(Math.max(0, readBlock - REORG_BLOCKS), chain.block());
      return Optional.of(Set.copyOf(logs));
    } catch (IOException refused) {
      return Optional.empty(); // The caller then reads the state, which needs no logs.
    }
  }
}
