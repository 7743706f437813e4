package dev.mallard.evm.recovery;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.RemoteSet;
import dev.mallard.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.evm.recovery.AcceptedHistory.Held;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/** Compares what an Inbox has accepted with what the source's Outbox has sent. */
public record Divergence(
    DeployedChain source, DeployedChain destination, AcceptedHistory accepted, SentHistory sent) {
  /** The last delivery that honest validators could have certified; zeros if there is none. */
  public record Anchor(long count, long sequence) {}

  /** Reads the Inbox first: whatever it had by then was sent before the source is read. */
  public static Divergence read(DeployedChain source, DeployedChain destination)
      throws IOException {
    AcceptedHistory accepted = AcceptedHistory.read(source, destination);
    return new Divergence(source, destination, accepted, new SentHistory(source, destination));
  }

  /** Whether the Inbox stands where no genuine bundle ends. */
  public boolean hasDiverged() {
    AcceptedHistory.State state = accepted.state();
    return !sent.endsBundle(state.count(), state.sequence(), state.acc());
  }

  /** Where a rewind must end. */
  public Anchor anchor() {
    if (!hasDiverged()) {
      return new Anchor(accepted.state().count(), accepted.state().sequence());
    }
    List<Delivery> standing = accepted.standing();
    for (int place = standing.size() - 1; place >= 0; place--) {
      Delivery delivery = standing.get(place);
      if (accepted.heldUpTo(place) == delivery.count()
          && sent.endsBundle(delivery.count(), delivery.sequence(), delivery.acc())) {
        return new Anchor(delivery.count(), delivery.sequence());
      }
    }
    return new Anchor(0, 0);
  }

  /** The entries that the Inbox holds and the source did not send. */
  public List<Held> forged() throws IOException {
    return hasDiverged()
        ? accepted.after(anchor().count()).stream()
            .filter(held -> !sent.isSent(held.entry().index(), held.entry().hash()))
            .toList()
        : List.of();
  }

  /** The block of the first delivery that was not genuine, also if a rewind has undone it. */
  public OptionalLong firstFalseBlock() {
    return accepted.all().stream()
        .filter(one -> !sent.endsBundle(one.count(), one.sequence(), one.acc()))
        .mapToLong(Delivery::block)
        .findFirst();
  }

  /**
   * The deliveries whose certificates the source's StakeRegistry takes as misbehaviour ([EPOCH-7]).
   */
  public List<Delivery> falseDeliveries() {
    return accepted.all().stream()
        .filter(one -> one.sequence() > one.count() || !sent.has(one.count(), one.acc()))
        .toList();
  }

  /** Whether the Inbox trusts a validator set that the source never had in that epoch. */
  public boolean hasForgedSet() throws IOException {
    return RemoteSet.read(source, destination).state() == RemoteSet.State.FOREIGN;
  }
}
