package dev.mallard.testnet.sim.chain;

import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the transfers of one stream, and checks that each is locked at the source and then either
 * minted or refunded, at most once.
 */
final class StreamTransfers {
  private static final class Row {
    private long locked;
    private int locks;
    private int mints;
    private int refunds;
  }

  private final StreamId stream;
  private final List<Row> rows = new ArrayList<>();
  private long inFlight;
  private int mintedTwice;
  private int refundedTwice;
  private int refundedAndMinted;
  private int mintedWithoutLock;

  StreamTransfers(VirtualContracts source, VirtualContracts destination) {
    this.stream = source.outgoing();
    source.ledger().addListener(this::onSource);
    destination.ledger().addListener(this::onDestination);
  }

  long inFlight() {
    return inFlight;
  }

  /** Returns a description of the first violated invariant, or empty if all hold. */
  Optional<String> violation() {
    return ifAny(mintedTwice, "were executed twice")
        .or(() -> ifAny(refundedTwice, "were refunded twice"))
        .or(() -> ifAny(refundedAndMinted, "were refunded though executed"))
        .or(() -> ifAny(mintedWithoutLock, "were executed though not sent"));
  }

  private Optional<String> ifAny(int transfers, String problem) {
    return transfers > 0
        ? Optional.of(transfers + " transfers of stream " + stream + " " + problem)
        : Optional.empty();
  }

  /**
   * Applies a balance change of the source chain. Its mints are ignored because they belong to the
   * reverse stream.
   */
  private void onSource(TokenLedger.Posting posting, boolean isUndone) {
    if (posting.kind() != TokenLedger.Kind.MINTED) {
      apply(posting, isUndone ? -1 : 1);
    }
  }

  private void onDestination(TokenLedger.Posting posting, boolean isUndone) {
    if (posting.kind() == TokenLedger.Kind.MINTED) {
      apply(posting, isUndone ? -1 : 1);
    }
  }

  private void apply(TokenLedger.Posting posting, int by) {
    Row row = row(posting.index());
    count(row, -1);
    switch (posting.kind()) {
      case LOCKED -> {
        row.locks += by;
        row.locked += by * posting.amount();
      }
      case MINTED -> row.mints += by;
      case REFUNDED -> row.refunds += by;
    }
    count(row, 1);
  }

  /**
   * Adds one transfer's contribution to the amount in flight and to the violation counters if
   * {@code by} is 1, or subtracts it if {@code by} is -1.
   */
  private void count(Row row, int by) {
    if (row.mints == 0 && row.refunds == 0) {
      inFlight += by * row.locked;
    }
    mintedTwice += row.mints > 1 ? by : 0;
    refundedTwice += row.refunds > 1 ? by : 0;
    refundedAndMinted += row.refunds > 0 && row.mints > 0 ? by : 0;
    mintedWithoutLock += row.mints > 0 && row.locks == 0 ? by : 0;
  }

  private Row row(long index) {
    while (rows.size() <= index) {
      rows.add(new Row());
    }
    return rows.get((int) index);
  }
}
