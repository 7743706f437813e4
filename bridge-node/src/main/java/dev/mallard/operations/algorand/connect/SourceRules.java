package dev.mallard.operations.algorand.connect;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that nothing a source sends can block its stream to Algorand's Inbox. */
public final class SourceRules {
  private static final int PAGE_ENTRIES = 64;
  private static final int PAGES_MAX = 63;

  /**
   * The fewest pages, boxes for 64 pending entries each, that a new stream gets in the Inbox. Their
   * number bounds the stream's throughput.
   */
  private static final int PAGES_USUAL = 16;

  /**
   * The rounds that a full page of 64 pending entries adds to the time for an entry's execution,
   * which grows by one round for each 16 pending entries ([AVM-4]).
   */
  private static final int WINDOW_ROUNDS_PER_PAGE = PAGE_ENTRIES / 16;

  private static final int ROUND_SECONDS = 3;

  private final String stream;
  private final List<Finding> findings = new ArrayList<>();

  private SourceRules(String stream) {
    this.stream = stream;
  }

  /** Returns what makes the source unsafe for the Algorand chain {@code destination}. */
  public static List<Finding> check(Deployment source, Deployment destination) throws IOException {
    SourceRules rules = new SourceRules("stream " + source.id() + "-" + destination.id());
    if (source.outbox().hasOpening()) {
      rules.checkOutbox(source.file());
      rules.checkLimits(source, destination.id());
      rules.checkOpening(source, destination);
    } else {
      rules.refuse(
          source.label() + " has version 1 contracts, and Algorand needs 2.0 or later",
          "deploy the current version there, and see `mallard migrate`");
    }
    return List.copyOf(rules.findings);
  }

  /**
   * Refuses an Outbox on another kind of chain whose address looks like an Algorand application's.
   * The Inbox assumes that every payload of such an Outbox fits into a call, and so could never
   * discard an oversized message ([AVM-4]).
   */
  private void checkOutbox(ChainDescriptor source) {
    if (!source.family().equals(AlgorandProvider.FAMILY)
        && ShortAddresses.applicationId(source.outbox()).isPresent()) {
      refuse(
          ("the Outbox's address on " + source.label() + " begins with 12 zero bytes, as an")
              + " Algorand application's does, so an oversized message would block the stream",
          "deploy again there, with `mallard deploy`");
    }
  }

  private void checkLimits(Deployment source, RsmId destination) throws IOException {
    SourceLimits limits = source.outbox().limitsTo(destination);
    if (limits.validatorsMax() > StoredTable.VALIDATORS_MAX) {
      refuse(
          ("the registry of " + source.label() + " allows " + limits.validatorsMax())
              + (" validators, and a set of more than " + StoredTable.VALIDATORS_MAX)
              + " would block the stream",
          "deploy again there, with fewer places");
    }
    if (!limits.isFree()) {
      return;
    }
    String remedy = "the administrator of " + source.label() + " must set a price above 0";
    if (limits.backlog().isCountedInFees()) {
      refuse(
          "contracts 2.0 at a price of 0 do not bound their backlog, so senders can delay a validator set update until the set expires",
          remedy);
    } else {
      findings.add(
          Finding.warning(
              Code.FREE_MESSAGES,
              stream,
              "messages are free, so senders can drain the ALGO of the validators that deliver them",
              remedy));
    }
  }

  private void checkOpening(Deployment source, Deployment destination) throws IOException {
    Optional<Opening> opening = source.outbox().opening(destination.id());
    String deployAgain = "deploy again on Algorand, with another --chain-id";
    if (opening.isPresent() && !opening.get().namesOutbox()) {
      refuse(
          "it was opened without Algorand's Outbox, so no certificate can be accepted",
          deployAgain);
    }
    if (destination.inbox().trustedSet(source.id()).isPresent()) {
      return;
    }
    BigInteger epoch = opening.isPresent() ? opening.get().firstEpoch() : source.registry().epoch();
    Optional<NamedTable> first = source.registry().validatorSet(epoch);
    if (first.isPresent() && first.get().endSeconds() <= destination.time().getEpochSecond()) {
      refuse(
          "its first validator set, of epoch " + epoch + ", has expired",
          opening.isPresent()
              ? deployAgain
              : "run the nodes of " + source.label() + " until they begin a new epoch");
    }
  }

  private void refuse(String detail, String remedy) {
    findings.add(Finding.error(Code.SOURCE_RULES, stream, detail, remedy));
  }

  /**
   * Returns how many pages, boxes for 64 pending entries each, the Inbox needs for a source. A
   * validator set update may have to wait behind the source's longest backlog of messages, and must
   * still arrive before the previous set expires. The pages must suffice for that even if a failing
   * message occupies each page for twice the time allowed for execution ([AVM-3]).
   *
   * @throws IOException if even the maximum number of pages is too few
   */
  public static long pages(SourceLimits source, AppSettings local) throws IOException {
    long seconds = 0;
    for (long pages = Math.max(local.pagesMin(), PAGES_USUAL); pages <= PAGES_MAX; pages++) {
      // Count one page less. A delivery can need space in two pages of the Inbox, so the last free
      // page may stay unused.
      long passes = Math.ceilDiv(source.backlog().messagesMax(), (pages - 1) * PAGE_ENTRIES);
      seconds =
          passes * (2 * local.windowRounds() + pages * WINDOW_ROUNDS_PER_PAGE) * ROUND_SECONDS;
      if (seconds <= source.backlog().secondsToArrive()) {
        return pages;
      }
    }
    throw new IOException(
        ("failing messages could delay a validator set update of " + chainLabel(source.chain()))
            + (" by " + seconds + " s, but a set there may expire ")
            + (source.backlog().secondsToArrive()
                + " s after its epoch: deploy again, with a longer")
            + (" trusting period there, or fewer --window-rounds on " + chainLabel(local.chain())));
  }
}
