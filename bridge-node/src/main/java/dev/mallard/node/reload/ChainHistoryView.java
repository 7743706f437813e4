package dev.mallard.node.reload;

import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.stake.StreamId;

/** Passes each call to the present {@link ChainHistory}. */
final class ChainHistoryView implements ChainHistory {
  private final View<ChainHistory> view;

  ChainHistoryView(View<ChainHistory> view) {
    this.view = view;
  }

  @Override
  public long firstBlock() {
    return view.get(ChainHistory::firstBlock);
  }

  @Override
  public ChainHistory.Page<InboxEvent> events(StreamId incoming, long from, long to)
      throws ChainUnavailableException {
    return view.get(present -> present.events(incoming, from, to));
  }

  @Override
  public ChainHistory.Page<ChainHistory.Sent> sent(
      StreamId outgoing, long firstIndex, long lastIndex, long to)
      throws ChainUnavailableException {
    return view.get(present -> present.sent(outgoing, firstIndex, lastIndex, to));
  }
}
