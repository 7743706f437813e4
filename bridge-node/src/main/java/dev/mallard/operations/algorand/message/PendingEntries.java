package dev.mallard.operations.algorand.message;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the entries from one chain that the Inbox has accepted, but has not yet executed or
 * recorded as failed ([AVM-3]).
 */
public record PendingEntries(AlgorandChain chain, RsmId source) {
  /**
   * Returns when an entry's time for execution ends, in rounds that exclude the stream's pauses, or
   * 0 unless the entry is pending.
   */
  public long due(long index) throws IOException {
    return chain
        .reader()
        .page(source, Page.numberOf(index))
        .map(page -> page.value().due(index))
        .orElse(0L);
  }

  /** Describes what an entry waits for, if it is pending. */
  public Optional<String> describe(long index) throws IOException {
    long due = due(index);
    if (due == 0) {
      return Optional.empty();
    }
    return chain
        .reader()
        .source(source)
        .map(box ->
            chain.file().label() + " has accepted it, but not executed it; " + window(due, box));
  }

  private static String window(long due, At<SourceBox> source) {
    if (source.value().stoppedRound() != 0) {
      return "a pause has stopped its window";
    }
    long last = due + source.value().pausedRounds();
    return source.round() < last
        ? "its window ends with round " + last + ", and the last round is " + source.round()
        : "its window ended with round "
            + last
            + "; a payload that no node can show fails after a second window";
  }

  /** Returns whether an entry and all earlier ones have their outcome. */
  public boolean isSettledUpTo(long index) throws IOException {
    SourceBox inbox = inbox();
    return inbox.count() >= index && pages(inbox, index).isEmpty();
  }

  /**
   * Returns the {@link Page}s, the Inbox's boxes for 64 entries each, that have pending entries up
   * to the target. It reads only the newest {@code pagesMax} page numbers, because the Inbox never
   * has an older page.
   */
  public List<Page> pages(SourceBox inbox, long target) throws IOException {
    List<Page> pages = new ArrayList<>();
    long last = Math.min(inbox.count(), target);
    long oldest = Math.max(0, Page.numberOf(inbox.count()) - inbox.pagesMax() + 1);
    for (long number = oldest; inbox.pending() > 0 && number <= Page.numberOf(last); number++) {
      chain
          .reader()
          .page(source, number)
          .map(BridgeReader.At::value)
          .filter(page -> page.pending().stream().anyMatch(index -> index <= last))
          .ifPresent(pages::add);
    }
    return pages;
  }

  /** Returns the stream's state, and fails if the chains are not connected. */
  public SourceBox inbox() throws IOException {
    return chain
        .reader()
        .source(source)
        .orElseThrow(() ->
            new IOException(
                "the Inbox of "
                    + chain.file().label()
                    + " is not connected to "
                    + chainLabel(source)))
        .value();
  }
}
