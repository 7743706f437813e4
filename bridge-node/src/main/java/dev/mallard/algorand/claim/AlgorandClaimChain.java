package dev.mallard.algorand.claim;

import dev.mallard.algorand.message.AlgorandMessageReader;
import dev.mallard.algorand.message.EventSearch;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.app.AppEvent;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.claim.ClaimChain;
import dev.mallard.family.claim.Claimable;
import dev.mallard.family.claim.EntryLog;
import dev.mallard.family.claim.LoggedEntry;
import dev.mallard.family.claim.Payouts;
import dev.mallard.family.claim.Retry;
import dev.mallard.family.claim.SentTransfer;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.message.MessageReader;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An Algorand network's part in claims and retries. */
record AlgorandClaimChain(Claimant claimant) implements ClaimChain {
  @Override
  public ChainDescriptor file() {
    return claimant.chain().file();
  }

  @Override
  public MessageReader messages() {
    return new AlgorandMessageReader(claimant.chain());
  }

  @Override
  public Payouts payouts() {
    return new AlgorandPayouts(claimant);
  }

  @Override
  public EntryLog sentTo(RsmId destination) {
    return (last, match) ->
        messages().sentTo(destination) == 0
            ? Optional.empty()
            : newestSent(
                new StreamId(file().id(), destination),
                entry -> entry.index() <= last && match.test(entry));
  }

  private Optional<LoggedEntry> newestSent(StreamId stream, Predicate<LoggedEntry> match)
      throws IOException {
    // The search ends with a list of the match, or with an empty list at the stream's first entry.
    Lookup<List<LoggedEntry>> end =
        new EventSearch(claimant.chain())
            .newest(event -> {
              if (!(event instanceof AppEvent.Sent sent)
                  || !sent.destination().equals(stream.destination())) {
                return Optional.empty();
              }
              List<LoggedEntry> matches =
                  Stream.of(new LoggedEntry(stream, sent.entry(), sent.acc()))
                      .filter(match)
                      .toList();
              return matches.isEmpty() && sent.entry().index() > 1
                  ? Optional.empty()
                  : Optional.of(matches);
            });
    return end.found().orElseThrow(() -> new IOException(end.obstacle().orElseThrow())).stream()
        .findFirst();
  }

  @Override
  public boolean prunesEntries() {
    return true;
  }

  @Override
  public Optional<EntryLog> receivedFrom(RsmId source) {
    return Optional.empty();
  }

  @Override
  public Optional<SentTransfer> transferIn(LoggedEntry entry) throws IOException {
    return claimant.transferIn(entry);
  }

  @Override
  public Optional<SentTransfer> ownTransfer(MessageId id) throws IOException {
    return claimant.ownTransfers().stream().filter(own -> own.id().equals(id)).findFirst();
  }

  @Override
  public List<Claimable> claims(ClaimChain.Streams streams, Optional<SentTransfer> only)
      throws IOException {
    return messages().receivedFrom(streams.remote()).accepted() == 0
        ? List.of()
        : new OpenClaims(claimant, streams, only).find();
  }

  @Override
  public Claimable messageClaim(MessageId id, int answeredBytesMax) {
    return new Claimable.Blocked(
        "Message " + id + " has no open claim: a message from Algorand is never cancelled.");
  }

  @Override
  public Optional<Retry> keptResponse(MessageId message, EntryLog incoming) throws IOException {
    KeptEntries kept = new KeptEntries(claimant, message.stream().destination());
    Optional<LoggedEntry> response =
        kept.find(incoming).stream()
            .filter(entry ->
                entry.answer().filter(answer -> answer.index() == message.index()).isPresent())
            .findFirst();
    if (response.isEmpty() && !kept.gaps().isEmpty()) {
      throw new IOException(kept.gaps().getFirst());
    }
    return response.isEmpty()
        ? Optional.empty()
        : Optional.of(kept.retry(message, response.get(), _ -> {}));
  }

  @Override
  public void close() {}
}
