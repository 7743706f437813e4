package dev.mallard.family.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.family.message.MessageReader;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Finds what a bridge may owe its holders, even if it cannot be collected now. */
public record Claimables(ClaimChains chains) {
  /**
   * Returns all open claims, all deferred cancellations of genuine transfers, and the payer's own
   * waiting payouts. An unreachable chain does not affect the others.
   */
  public List<Claimable> all() throws IOException {
    List<Claimable> found = new ArrayList<>();
    List<RsmId> reachable = new ArrayList<>();
    for (RsmId id : chains.ids()) {
      try {
        reachable.add(chains.get(id).file().id());
      } catch (IOException unreachable) {
        found.add(
            new Claimable.Unknown("chain " + id + " was not checked: " + unreachable.getMessage()));
      }
    }
    for (StreamId outgoing : streams(reachable)) {
      Payouts payouts = chains.get(outgoing.source()).payouts();
      found.addAll(claims(outgoing, Optional.empty()));
      for (Payout payout : payouts.own(outgoing.destination())) {
        found.add(release(payouts, payout));
      }
      found.addAll(deferredCancellations(outgoing.reverse()));
    }
    return found;
  }

  /** Returns what is owed to any account for one transfer, or the claim of a cancelled message. */
  public List<Claimable> of(MessageId id) throws IOException {
    StreamId stream = id.stream();
    Optional<SentTransfer> transfer = chains.findTransfer(id);
    if (transfer.isEmpty()) {
      int bytesMax = answeredBytesMax(stream).orElseThrow(() -> ClaimChains.noTransfer(id));
      return List.of(chains.get(stream.source()).messageClaim(id, bytesMax));
    }
    List<Claimable> found = new ArrayList<>();
    for (StreamId outgoing : List.of(stream, stream.reverse())) {
      Payouts payouts = chains.get(outgoing.source()).payouts();
      found.addAll(claims(outgoing, transfer));
      for (Payout payout : payouts.of(id, transfer::orElseThrow)) {
        boolean isRefund = outgoing.equals(stream);
        boolean paysRecipient = transfer.get().recipient().equals(Optional.of(payout.recipient()));
        found.add(isRefund || paysRecipient ? release(payouts, payout) : unconfirmed(payout, id));
      }
    }
    chains.get(stream.destination()).deferredCancellation(transfer.get()).ifPresent(found::add);
    return found;
  }

  /**
   * Returns the last entry of each stream that has entries without an outcome. These may open more
   * claims.
   */
  public List<MessageId> inFlight() throws IOException {
    List<MessageId> last = new ArrayList<>();
    for (StreamId stream : streams(chains.ids())) {
      long sent = chains.sent(stream);
      MessageReader.Received received = chains.received(stream);
      if (sent > received.accepted() - received.pending()) {
        last.add(new MessageId(stream, sent));
      }
    }
    return last;
  }

  private static List<StreamId> streams(List<RsmId> ids) {
    return ids.stream()
        .flatMap(
            from -> ids.stream().filter(to -> !to.equals(from)).map(to -> new StreamId(from, to)))
        .toList();
  }

  private OptionalInt answeredBytesMax(StreamId stream) {
    return chains.member(stream.destination()).messages().answeredBytesMax();
  }

  private List<Claimable> claims(StreamId outgoing, Optional<SentTransfer> only)
      throws IOException {
    ClaimChain.Streams streams =
        new ClaimChain.Streams(
            outgoing.destination(),
            answeredBytesMax(outgoing).isPresent(),
            chains.log(outgoing),
            chains.log(outgoing.reverse()));
    return chains.get(outgoing.source()).claims(streams, only);
  }

  private static Claimable release(Payouts chain, Payout payout) throws IOException {
    Optional<String> obstacle = chain.obstacleForPayer(payout, Optional.empty());
    return obstacle.isPresent()
        ? new Claimable.Blocked(payout.describeObstacle(obstacle.get()))
        : new Claimable.Due(chain.planRelease(List.of(payout), Optional.empty()), List::of);
  }

  /** A forged transfer has the index of a genuine one. */
  private static Claimable unconfirmed(Payout payout, MessageId id) {
    return new Claimable.Blocked(
        ("Payout " + payout.name() + " on chain " + payout.chain() + " may be forged: it pays ")
            + (payout.owner() + ", which is not confirmed as the recipient of " + id)
            + (". If that account is right:  mallard release " + payout.name())
            + (" --at " + payout.chain()));
  }

  /** Forged transfers are left out, because no holder is owed a refund for them. */
  private List<Claimable> deferredCancellations(StreamId stream) {
    List<Claimable> found = new ArrayList<>();
    try {
      ClaimChain destination = chains.get(stream.destination());
      Set<Hash32> causes = new HashSet<>(destination.deferredCancellations(stream.source()));
      List<LoggedEntry> entries = new ArrayList<>();
      if (!causes.isEmpty()) {
        var _ =
            chains
                .log(stream)
                .newest(
                    Long.MAX_VALUE,
                    sent -> causes.remove(sent.hash()) && entries.add(sent) && causes.isEmpty());
      }
      for (LoggedEntry entry : entries) {
        Optional<SentTransfer> genuine = chains.get(stream.source()).transferIn(entry);
        if (genuine.isPresent()) {
          destination.deferredCancellation(genuine.get()).ifPresent(found::add);
        }
      }
    } catch (IOException e) {
      found.add(
          new Claimable.Unknown(
              "not all deferred cancellations on chain "
                  + stream.destination()
                  + " were checked, so give your transfer's ID: "
                  + e.getMessage()));
    }
    return found;
  }
}
