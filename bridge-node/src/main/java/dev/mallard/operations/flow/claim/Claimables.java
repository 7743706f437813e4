package dev.mallard.operations.flow.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.claim.ClaimStreams;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.traits.DeferredExecution;
import dev.mallard.operations.flow.route.RoutedTransfer;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what a bridge may owe its holders, even if it cannot be collected now. */
public record Claimables(ClaimChains chains) {
  /**
   * Returns everything that can be found without a transfer's ID. That is all unsettled refunds of
   * cancelled payouts, all cancellations of genuine transfers that are not yet reported to their
   * source, and the payer's own waiting payouts and unpaid transfers over token routes. It searches
   * only between chains whose files are given. For a payout, the chain that pays must be reachable;
   * for everything else, both must be.
   */
  public List<Claimable> all() throws IOException {
    List<Claimable> found = new ArrayList<>();
    List<RsmId> reachable = new ArrayList<>();
    for (RsmId id : chains.ids()) {
      try {
        // Opens the wallet and finds the TokenBridge, either of which can fail too.
        var _ = chains.planner(id).deployment().tokenBridge().address();
        reachable.add(id);
      } catch (IOException unreachable) {
        found.add(
            new Claimable.Unknown(
                chains.file(id).label() + " was not checked: " + unreachable.getMessage()));
      }
    }
    for (StreamId outgoing : streams(chains.ids())) {
      String where = " on " + chains.file(outgoing.source()).label() + " were checked";
      Search payouts = () -> addOwnReleases(outgoing, found);
      if (reachable.containsAll(List.of(outgoing.source(), outgoing.destination()))) {
        attempt(() -> found.addAll(claims(outgoing, Optional.empty())), "claims" + where, found);
        attempt(payouts, "payouts" + where, found);
        attempt(
            () -> addDeferredCancellations(outgoing.reverse(), found),
            "deferred cancellations" + where + ", so give your transfer's ID",
            found);
        attempt(() -> found.addAll(new RouteClaims(chains).own(outgoing)), "routes" + where, found);
      } else if (reachable.contains(outgoing.source())) {
        attempt(payouts, "payouts" + where, found);
      }
    }
    return found;
  }

  /** One part of the search for everything that is owed. */
  private interface Search {
    void run() throws IOException;
  }

  /**
   * Runs a search. If it fails, adds a note of the failure to {@code found} instead of throwing, so
   * that the other searches still run.
   */
  private static void attempt(Search search, String missed, List<Claimable> found) {
    try {
      search.run();
    } catch (IOException e) {
      found.add(new Claimable.Unknown("not all " + missed + ": " + e.getMessage()));
    }
  }

  /**
   * Returns what is owed to any account for one transfer. For a message that is no transfer,
   * returns the transaction that tells its sender of its failure.
   */
  public List<Claimable> of(MessageId id) throws IOException {
    StreamId stream = id.stream();
    Optional<RoutedTransfer> routed = chains.findRouted(id);
    if (routed.isPresent()) {
      return List.of(new RouteClaims(chains).of(routed.get()));
    }
    Optional<TransferEntry> transfer = chains.findTransfer(id);
    if (transfer.isEmpty()) {
      DeferredExecution destination =
          chains
              .traits(stream.destination())
              .deferredExecution()
              .orElseThrow(() -> ClaimChains.noTransfer(id));
      return List.of(
          chains.planner(stream.source()).inbox().messageClaim(id, destination.answeredBytesMax()));
    }
    List<Claimable> found = new ArrayList<>();
    for (StreamId outgoing : List.of(stream, stream.reverse())) {
      found.addAll(claims(outgoing, transfer));
      for (Payout payout : chains.payouts(outgoing.source(), transfer.get())) {
        // A refund on the source needs no further check that it belongs to this transfer. Either
        // chains.payouts() has compared the two, or the source stores the refund under the
        // transfer's ID.
        boolean isConfirmed = outgoing.equals(stream) || chains.matches(payout, transfer.get());
        found.add(isConfirmed ? chains.release(payout) : unconfirmed(payout, id));
      }
    }
    chains
        .planner(stream.destination())
        .outbox()
        .sendCancellation(transfer.get())
        .ifPresent(found::add);
    return List.copyOf(found);
  }

  /**
   * Returns the last entry of each stream that has entries without an outcome. Once they are
   * executed, more may be owed.
   */
  public List<MessageId> inFlight() throws IOException {
    List<MessageId> last = new ArrayList<>();
    for (StreamId stream : streams(chains.ids())) {
      long sent = chains.sent(stream);
      InboxStream received = chains.received(stream);
      if (sent > received.accepted().count() - received.pending()) {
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

  private List<Claimable> claims(StreamId outgoing, Optional<TransferEntry> only)
      throws IOException {
    ClaimStreams streams =
        new ClaimStreams(
            outgoing.destination(),
            chains.traits(outgoing.destination()).deferredExecution().isPresent(),
            chains.log(outgoing),
            chains.log(outgoing.reverse()));
    return chains.planner(outgoing.source()).inbox().claims(streams, only);
  }

  /**
   * Plans to release the payouts that wait for the payer on a stream's source, and that entries
   * from the stream's destination have caused.
   */
  private void addOwnReleases(StreamId outgoing, List<Claimable> found) throws IOException {
    if (chains.account(outgoing.source()).isEmpty()) {
      return;
    }
    List<Payout> payouts =
        chains.allPayouts(
            outgoing.source(),
            Payout.Selection.from(outgoing.destination()),
            why -> found.add(new Claimable.Unknown(why)));
    for (Payout payout : payouts) {
      if (chains.isOwn(payout)) {
        found.add(chains.releaseUnselected(payout));
      }
    }
  }

  /**
   * Returns the refusal to release a payout that has a transfer's index, but is not known to match
   * that transfer. The index alone proves nothing: a forged transfer can have the same index as a
   * genuine transfer.
   */
  private Claimable unconfirmed(Payout payout, MessageId id) throws IOException {
    String amount = TokenText.amount(chains.get(payout.chain()), payout.token(), payout.amount());
    return new Claimable.Blocked(
        ("Payout "
                + payout.name()
                + " on "
                + chains.file(payout.chain()).label()
                + " may be forged: it pays ")
            + (amount + " to " + payout.owner() + ", which is not confirmed as the payout of " + id)
            + (". If the amount, token and account are right:  mallard release " + payout.name())
            + (" --at " + payout.chain()));
  }

  /**
   * Plans to report the cancelled payouts of a stream's transfers to their source, where the
   * destination has postponed that. Forged transfers are left out, because no holder is owed a
   * refund for them.
   */
  private void addDeferredCancellations(StreamId stream, List<Claimable> found) throws IOException {
    Planner destination = chains.planner(stream.destination());
    Set<Hash32> causes =
        new HashSet<>(destination.deployment().outbox().deferredCancellations(stream.source()));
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
      Optional<TransferEntry> genuine = chains.get(stream.source()).tokenBridge().transferIn(entry);
      if (genuine.isPresent()) {
        destination.outbox().sendCancellation(genuine.get()).ifPresent(found::add);
      }
    }
  }
}
