package dev.mallard.operations.evm.recovery;

import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.recovery.AcceptedHistory.AcceptedEntry;
import dev.mallard.operations.evm.recovery.AcceptedHistory.Delivery;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Compares the entries that an Inbox has accepted with the entries that the source's Outbox has
 * sent.
 */
public record Divergence(
    DeployedChain source, DeployedChain destination, AcceptedHistory accepted, SentHistory sent) {
  /**
   * The state to which a rewind returns an Inbox: the entry count and bundle number of the last
   * delivery that matches a bundle that the source really sent. Both are zero if no delivery
   * matches.
   */
  public record RewindTarget(long count, long sequence) {}

  /**
   * Reads both histories. The Inbox is read first, so that every genuine entry in it is already in
   * the source's logs when those are read.
   */
  public static Divergence read(DeployedChain source, DeployedChain destination)
      throws IOException {
    AcceptedHistory accepted = AcceptedHistory.read(source, destination);
    return new Divergence(source, destination, accepted, new SentHistory(source, destination));
  }

  /**
   * Returns whether the Inbox has accepted a forgery that no rewind has undone: its entry count,
   * bundle number and accumulator match no bundle that the source really sent.
   */
  public boolean hasDiverged() {
    AcceptedHistory.State state = accepted.state();
    return !sent.endsBundle(state.count(), state.sequence(), state.acc());
  }

  /** Returns the last genuine state of the Inbox, to which a rewind must go back. */
  public RewindTarget rewindTarget() {
    if (!hasDiverged()) {
      return new RewindTarget(accepted.state().count(), accepted.state().sequence());
    }
    List<Delivery> effective = accepted.effective();
    for (int position = effective.size() - 1; position >= 0; position--) {
      Delivery delivery = effective.get(position);
      if (accepted.lastEffectiveIndex(position) == delivery.count()
          && sent.endsBundle(delivery.count(), delivery.sequence(), delivery.acc())) {
        return new RewindTarget(delivery.count(), delivery.sequence());
      }
    }
    return new RewindTarget(0, 0);
  }

  /** Returns the Inbox's current entries that the source did not send. */
  public List<AcceptedEntry> forged() throws IOException {
    return hasDiverged()
        ? accepted.entriesAfter(rewindTarget().count()).stream()
            .filter(held -> !sent.isSent(held.entry().index(), held.entry().hash()))
            .toList()
        : List.of();
  }

  /**
   * Returns the block of the first delivery that was not genuine, even if a rewind has undone it,
   * or empty if all were genuine.
   */
  public OptionalLong firstForgedBlock() {
    return accepted.all().stream()
        .filter(delivery -> !sent.endsBundle(delivery.count(), delivery.sequence(), delivery.acc()))
        .mapToLong(Delivery::block)
        .findFirst();
  }

  /**
   * Returns the deliveries whose certificates the source's StakeRegistry accepts as evidence of
   * misbehaviour ([EPOCH-7]).
   */
  public List<Delivery> falseDeliveries() {
    return accepted.all().stream()
        .filter(delivery ->
            delivery.sequence() > delivery.count()
                || !sent.hasAccumulator(delivery.count(), delivery.acc()))
        .toList();
  }
}
