package dev.mallard.family.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.message.MessageReader;
import dev.mallard.family.message.Messages;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A bridge's chains, each connected at its first use, and closed together. */
public final class ClaimChains implements AutoCloseable {
  private final List<Member> members;
  private final Optional<AccountKey> payer;
  private final Map<RsmId, ClaimChain> opened = new HashMap<>();

  /** A chain and its family's operations. */
  public record Member(ChainDescriptor file, Claims claims, Messages messages) {}

  public ClaimChains(List<Member> members, Optional<AccountKey> payer) {
    this.members = List.copyOf(members);
    this.payer = payer;
  }

  public ClaimChain get(RsmId id) throws IOException {
    ClaimChain chain = opened.get(id);
    if (chain == null) {
      chain = member(id).claims().open(member(id).file(), payer);
      opened.put(id, chain);
    }
    return chain;
  }

  /**
   * Returns a transfer. Fails if the ID names none, or if an arrival waits whose recipient cannot
   * be confirmed.
   */
  public SentTransfer transfer(MessageId id) throws IOException {
    SentTransfer transfer = findTransfer(id).orElseThrow(() -> noTransfer(id));
    if (transfer.recipient().isEmpty()
        && !get(id.stream().destination()).payouts().of(id, () -> transfer).isEmpty()) {
      throw new IOException(
          ("the recipient of " + id + " cannot be confirmed, so name its payout on chain ")
              + (id.stream().destination() + " as `mallard release --list` does"));
    }
    return transfer;
  }

  static IOException noTransfer(MessageId id) {
    return new IOException("message " + id + " is not a token transfer: give the transfer's ID");
  }

  /** Returns a transfer, or empty if the ID names another kind of entry. */
  Optional<SentTransfer> findTransfer(MessageId id) throws IOException {
    requireSent(id);
    ClaimChain source = get(id.stream().source());
    Optional<SentTransfer> logged;
    try {
      logged = source.transferIn(log(id.stream()).at(id.index()));
    } catch (IOException unreadable) {
      return Optional.of(source.ownTransfer(id).orElseThrow(() -> unreadable));
    }
    // The destination's copy of the entry may be forged.
    return logged.isPresent() ? logged : source.ownTransfer(id);
  }

  void requireSent(MessageId id) throws IOException {
    if (id.index() > sent(id.stream())) {
      throw new IOException("message " + id + " has not been sent: check the ID");
    }
  }

  long sent(StreamId stream) throws IOException {
    return get(stream.source()).messages().sentTo(stream.destination());
  }

  MessageReader.Received received(StreamId stream) throws IOException {
    return get(stream.destination()).messages().receivedFrom(stream.source());
  }

  /** Returns a stream's entries, from whichever of its chains has them. */
  public EntryLog log(StreamId stream) throws IOException {
    ClaimChain source = get(stream.source());
    EntryLog originals = source.sentTo(stream.destination());
    Optional<EntryLog> copies =
        source.prunesEntries()
            ? get(stream.destination()).receivedFrom(stream.source())
            : Optional.empty();
    return copies.isEmpty()
        ? originals
        : (last, match) ->
            new CombinedLog(originals, sent(stream), copies.get(), received(stream).accepted())
                .newest(last, match);
  }

  List<RsmId> ids() {
    return members.stream().map(member -> member.file().id()).toList();
  }

  Member member(RsmId id) {
    return members.stream()
        .filter(member -> member.file().id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    opened.values().forEach(ClaimChain::close);
  }
}
