package dev.mallard.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds the claims and delayed payouts that a holder can collect on a bridge's chains. */
public final class Claimables {

  private Claimables() {}

  /**
   * Returns what the bridge may owe on the given chains, even if it cannot be collected now. That
   * is all open claims, all cancelled payouts of genuine entries that are not yet reported to their
   * source, and the delayed payouts whose recipient is the user's own account.
   */
  public static List<Claimable> all(List<WritableChain> chains) throws IOException {
    List<Claimable> found = new ArrayList<>();
    for (WritableChain local : chains) {
      for (WritableChain remote : chains) {
        if (!local.equals(remote)) {
          found.addAll(findOnChain(local, remote, Optional.empty(), local.wallet().address()));
          found.addAll(new DeferredCancellations(remote, local).all());
        }
      }
    }
    return found;
  }

  /**
   * Returns what the bridge may owe to any account for one transfer, even if it cannot be collected
   * now. That is open claims, delayed payouts, and a cancelled payout that is not yet reported to
   * the source.
   */
  public static List<Claimable> of(MessageId id, WritableChain source, WritableChain destination)
      throws IOException {
    Sent sent = SentSearch.of(id, source);
    TokenTransfer transfer = transfer(sent, source);
    List<Claimable> found = new ArrayList<>();
    found.addAll(findOnChain(source, destination, Optional.of(sent), transfer.refundTo().toHex()));
    found.addAll(findOnChain(destination, source, Optional.of(sent), transfer.recipient().toHex()));
    new DeferredCancellations(source, destination).of(sent).ifPresent(found::add);
    return found;
  }

  /**
   * Returns one transfer's pending delayed payouts on the chain {@code deployment}. On the source
   * these are refunds of the transfer; on the destination they are payouts to its recipient.
   */
  public static List<DelayedPayouts.Payout> payouts(
      MessageId id, DeployedChain source, DeployedChain deployment) throws IOException {
    TokenTransfer transfer = transfer(SentSearch.of(id, source), source);
    OptionalLong index = OptionalLong.of(id.index());
    return deployment.id().equals(source.id())
        ? new DelayedPayouts(deployment)
            .waiting(id.stream().destination(), transfer.refundTo().toHex(), index)
        : new DelayedPayouts(deployment)
            .waiting(id.stream().source(), transfer.recipient().toHex(), index);
  }

  private static TokenTransfer transfer(Sent sent, DeployedChain source) throws IOException {
    return sent.transfer(source.file())
        .orElseThrow(() ->
            new IOException(
                "message " + sent.id() + " is not a token transfer: give the transfer's ID"));
  }

  /**
   * Returns the last sent entry of each stream that has undelivered entries. An undelivered entry
   * may report a cancelled payout, so more claims may open once these entries are delivered.
   */
  public static List<MessageId> inFlight(List<WritableChain> chains) throws IOException {
    List<MessageId> last = new ArrayList<>();
    for (WritableChain from : chains) {
      for (WritableChain to : chains) {
        long sent = from.sentTo(to);
        if (sent > to.acceptedFrom(from)) {
          last.add(new MessageId(new StreamId(from.id(), to.id()), sent));
        }
      }
    }
    return last;
  }

  /**
   * Returns one chain's open claims and delayed payouts that concern a remote chain. No version
   * check is needed: version 1 contracts open no claims, so their logs show none.
   */
  private static List<Claimable> findOnChain(
      WritableChain local, WritableChain remote, Optional<Sent> only, String recipient)
      throws IOException {
    RsmId other = remote.id();
    OptionalLong index = only.stream().mapToLong(sent -> sent.entry().index()).findFirst();
    List<Claimable> found = new ArrayList<>(new ClaimSearch(local, other).find(only));
    DelayedPayouts delayed = new DelayedPayouts(local);
    for (DelayedPayouts.Payout payout : delayed.waiting(other, recipient, index)) {
      found.add(delayed.toClaimable(payout, local.wallet()));
    }
    return found;
  }
}
