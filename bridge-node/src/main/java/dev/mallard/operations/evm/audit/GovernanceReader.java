package dev.mallard.operations.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.OWN_SET_EXPIRY;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.chain.evm.internal.contracts.GuardedReader;
import dev.mallard.operations.evm.admin.CallNotes;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.TrustReader;
import dev.mallard.operations.evm.price.PriceNotices;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.Governance.Notice;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.family.model.trust.ReplacementText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a chain's pending governance actions, such as council proposals and pauses. It reads a
 * bounded number of proposals, however many a council has. Each instance serves a single read.
 */
public final class GovernanceReader {

  private static final int CALL_CHARS_MAX = 240;

  private final PinnedChain pinned;
  private final Instant now;
  private final List<Notice> notices = new ArrayList<>();

  /** The proposals whose calls may contain token amounts, by their position in {@link #notices}. */
  private final Map<Integer, CouncilReader.Proposal> proposals = new TreeMap<>();

  private GovernanceReader(PinnedChain pinned) {
    this.pinned = pinned;
    this.now = now(pinned);
  }

  /**
   * Returns the current time: the pinned block's time, or the wall clock if that is later, because
   * an idle chain's newest block may be old.
   */
  public static Instant now(PinnedChain pinned) {
    Instant wall = Instant.now();
    return wall.isAfter(pinned.time()) ? wall : pinned.time();
  }

  /**
   * Reads the pending governance actions at the pinned block. Callers that poll pass the same
   * {@code prices} and {@code tokens} each time, so that unchanged data is not read again.
   *
   * @param remotes the connected chains to check
   * @param proposalsMax the maximum number of each council's newest proposals to read
   */
  public static Governance read(
      PinnedChain pinned,
      List<RsmId> remotes,
      int proposalsMax,
      PriceNotices prices,
      Map<BridgeAddress, TokenMetadata> tokens)
      throws IOException {
    GovernanceReader reader = new GovernanceReader(pinned);
    Map<String, GuardedReader> guarded = pinned.guardedReaders();
    for (RsmId remote : remotes) {
      reader.readReplacement(remote);
      reader.readRewind(remote);
      reader.readExpiry(remote);
      reader.notices.addAll(prices.read(pinned, remote, reader.now));
      for (var contract : guarded.entrySet()) {
        reader.readPause(contract.getKey(), contract.getValue(), remote);
      }
    }
    for (String admin : pinned.admins()) {
      reader.readCouncil(admin, proposalsMax);
    }
    reader.appendAmounts(new ProposalTokens(pinned, tokens));
    reader.addWeaknesses();
    reader.notices.sort(Comparator.comparing(Notice::kind));
    return new Governance(pinned.version().toString(), reader.notices);
  }

  private void readReplacement(RsmId remote) throws IOException {
    ReplacementNotice notice = TrustReader.notice(pinned, pinned.version(), remote, now);

    if (notice.isOnlyRemote()) {
      add(Kind.REMOTE_REPLACEMENT, remote, Optional.empty(), wording(remote).remoteAnnouncement());
    } else if (notice.readyAt().isPresent()) {
      notices.add(wording(remote).announcement(notice, now));
    }
  }

  private ReplacementText wording(RsmId remote) {
    return new ReplacementText(
        pinned.id(), remote, !pinned.isMessagesOnly(BigInteger.valueOf(remote.value())));
  }

  private void readRewind(RsmId remote) throws IOException {
    if (!pinned.version().has(NOTICE)) {
      return;
    }
    BigInteger id = BigInteger.valueOf(remote.value());
    var recovery = pinned.read(pinned.inboxReader().recoveryOf(id));
    if (recovery.isUnwinding()) {
      add(
          Kind.REWIND,
          remote,
          Optional.empty(),
          "the Inbox is being rewound to entry "
              + recovery.count()
              + " of "
              + chainLabel(remote)
              + ", and accepts no delivery until that is done");
    }
  }

  private void readExpiry(RsmId remote) throws IOException {
    Optional<Instant> trustedUntil = pinned.trustedUntil(remote);
    if (trustedUntil.isEmpty()) {
      return;
    }
    Instant end = trustedUntil.get();
    if (end.isBefore(now.plus(Notice.EXPIRY_WARNING))) {
      notices.add(Notice.expiry(remote, end, end.isBefore(now)));
    }
    if (pinned.version().has(OWN_SET_EXPIRY)) {
      readOwnSetExpiry(remote);
    }
  }

  private void readOwnSetExpiry(RsmId remote) throws IOException {
    BigInteger seconds =
        pinned.read(pinned.outboxReader().confirmedSetExpiry(BigInteger.valueOf(remote.value())));
    Instant end = ChainTime.instant(seconds);
    if (seconds.signum() != 0 && end.isBefore(now)) {
      notices.add(Notice.ownSetExpiry(pinned.id(), remote, end, wording(remote).hasTokens()));
    }
  }

  private void readPause(String name, GuardedReader contract, RsmId remote) throws IOException {
    BigInteger id = BigInteger.valueOf(remote.value());
    if (!pinned.read(contract.isPaused(id))) {
      return;
    }
    Optional<Instant> until =
        pinned.version().has(NOTICE)
            ? Optional.of(ChainTime.instant(pinned.read(contract.pausedUntil(id))))
            : Optional.empty();
    if (until.map(now::isBefore).orElse(true)) {
      String end = until.map(time -> " until " + time).orElse("");
      add(Kind.PAUSE, remote, until, "the " + name + " is paused for " + chainLabel(remote) + end);
    }
  }

  /**
   * Reads an administrator's proposals if it is a council. A failure is added to the results
   * instead of being thrown. Otherwise an oversized proposal, or an administrator contract that
   * misbehaves, could hide all other governance actions from holders.
   */
  private void readCouncil(String admin, int proposalsMax) {
    try {
      if (pinned.council(admin).isPresent()) {
        readProposals(new CouncilReader(BridgeAddress.fromHex(admin)), proposalsMax);
      }
    } catch (IOException | RuntimeException failed) {
      addUnread("not all proposals of administrator " + admin + " could be read");
    }
  }

  /**
   * Adds each open proposal among the newest {@code proposalsMax} to the results, with a warning if
   * older ones are left unread. Proposals expire in the order of their ids, so the first expired
   * one ends the search.
   */
  private void readProposals(CouncilReader council, int proposalsMax) throws IOException {
    long count = pinned.read(council.count());
    for (long id = count; id > 0; id--) {
      if (count - id == proposalsMax) {
        addUnread("council proposal " + id + " and older ones are not read, and may be open");
        return;
      }
      CouncilReader.Proposal proposal = pinned.read(council.proposal(id));
      if (ChainTime.instant(proposal.closesAt()).isBefore(now)) {
        return;
      }
      if (!proposal.isMade()) {
        addProposal(id, proposal);
      }
    }
  }

  private void addProposal(long id, CouncilReader.Proposal proposal) {
    Optional<Instant> ready =
        Optional.of(proposal.readyAt()).filter(time -> time.signum() != 0).map(ChainTime::instant);
    String call =
        CouncilCall.describe(
            CouncilCall.nameOf(pinned.file(), proposal.target().toHex()),
            proposal.data().toArray());
    String text =
        "council proposal "
            + id
            + ready.map(time -> " is approved, executable from " + time).orElse(" awaits approval")
            + ": "
            + (call.length() > CALL_CHARS_MAX ? call.substring(0, CALL_CHARS_MAX) + "..." : call);
    // Only short calls contain token amounts, so a long call's data need not stay in memory.
    if (call.length() <= CALL_CHARS_MAX) {
      proposals.put(notices.size(), proposal);
    }
    notices.add(new Notice(Kind.PROPOSAL, Optional.empty(), ready, text));
  }

  /**
   * Appends readable token amounts to the text of each proposal, after its raw arguments. This runs
   * after all other reads, so that a token contract that stalls the RPC cannot keep another
   * governance action from being reported.
   */
  private void appendAmounts(ProposalTokens tokens) {
    proposals.forEach((index, proposal) -> {
      String contract = CouncilCall.nameOf(pinned.file(), proposal.target().toHex());
      String amounts =
          CallNotes.read(tokens::metadata, contract, proposal.data().toArray()).amounts();
      Notice exact = notices.get(index);
      notices.set(
          index, new Notice(exact.kind(), exact.remote(), exact.time(), exact.text() + amounts));
    });
  }

  private void addUnread(String description) {
    String text = description + ": see `mallard council show`";
    notices.add(new Notice(Kind.PROPOSAL, Optional.empty(), Optional.empty(), text));
  }

  private void addWeaknesses() {
    OldContracts.of(pinned.version().toString(), pinned.version().weaknesses())
        .ifPresent(old -> notices.add(old.notice()));
  }

  private void add(Kind kind, RsmId remote, Optional<Instant> time, String text) {
    notices.add(new Notice(kind, Optional.of(remote), time, text));
  }
}
