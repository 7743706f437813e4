package dev.mallard.chain.etcd.share;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.Receipts;
import dev.mallard.chain.ledger.Recipient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the entries that are delivered to an etcd cluster. It applies changes of shared keys as
 * far as the local {@link Rules} allow. On a chain with contracts any account can send messages, so
 * only the contract that the rules name is accepted as a sender. All other messages fail.
 * Thread-safe.
 */
public final class Applier implements Recipient {
  private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

  private final EtcdLedger ledger;
  private final LedgerDesk desk;
  private final CopySpace space;
  private final Map<RsmId, Boolean> haveContracts = new ConcurrentHashMap<>();
  private final Set<RsmId> switched = ConcurrentHashMap.newKeySet();

  public Applier(EtcdLedger ledger, LedgerDesk desk) {
    this.ledger = ledger;
    this.desk = desk;
    this.space = new CopySpace(ledger.member());
  }

  @Override
  public List<Outcome> execute(RsmId source, List<OutboxEntry> entries) throws IOException {
    if (!haveContracts.containsKey(source)) {
      haveContracts.put(source, desk.link(source).hasContracts());
    }
    Sharing sharing = new Sharing(ledger, desk, source);
    List<Outcome> nothingToDo = Collections.nCopies(entries.size(), Outcome.EXECUTED);
    if (entries.stream()
        .allMatch(entry -> entry.has(OutboxEntry.SYSTEM) && Receipts.returnedIn(entry).isEmpty())) {
      return nothingToDo;
    }
    Optional<List<Outcome>> outcomes = Optional.empty();
    while (outcomes.isEmpty()) {
      outcomes =
          ChangeWriter.retrying(
              sharing,
              space,
              (state, writer) ->
                  state.applied().first() > entries.getFirst().index()
                      // The ledger has already accepted this delivery, so it ignores these
                      // outcomes.
                      ? Optional.of(nothingToDo)
                      : new Run(sharing, state.rules(), writer).execute(entries));
    }
    return outcomes.get();
  }

  /**
   * Returns whether the stream to the given chain has switched to digests, which implies that all
   * local nodes support {@link Staging}.
   */
  private boolean hasSwitched(RsmId source) throws IOException {
    if (!switched.contains(source) && desk.digestsFrom(source).isPresent()) {
      switched.add(source);
    }
    return switched.contains(source);
  }

  /** One attempt to apply a delivery. */
  private final class Run {
    private final Sharing sharing;
    private final Rules rules;
    private final ChangeWriter writer;

    Run(Sharing sharing, Rules rules, ChangeWriter writer) {
      this.sharing = sharing;
      this.rules = rules;
      this.writer = writer;
    }

    /**
     * Applies the entries and returns their outcomes. Returns empty if an entry changed the rules,
     * in which case the remaining entries need another attempt.
     */
    Optional<List<Outcome>> execute(List<OutboxEntry> entries) throws IOException {
      writer.begin(entries.getFirst().index());
      while (writer.applied().outcomes().size() < entries.size()) {
        OutboxEntry entry = entries.get(writer.applied().outcomes().size());
        if (rules.isCopy() && PayloadHash.referenceIn(entry).isPresent()) {
          resynchronize(entry);
          return Optional.empty();
        }
        execute(entry);
      }
      writer.commit();
      return Optional.of(writer.applied().outcomes().subList(0, entries.size()));
    }

    /**
     * Handles an entry whose payload was lost, by starting a new term. That triggers a snapshot and
     * rejects the changes in flight, which must not be applied over the gap ([OUT-4]).
     */
    private void resynchronize(OutboxEntry lost) throws IOException {
      writer.commit();
      writer.done(Outcome.FAILED);
      writer.declare(Rules.of(rules.kind(), rules.shares()), writes -> {});
      LOG.warn(
          "the nodes of chain {} have lost message {}; requesting a snapshot",
          sharing.other(),
          lost.index());
    }

    private void execute(OutboxEntry entry) throws IOException {
      Optional<Outcome> refusal =
          Recipient.refusal(entry, desk.clock().instant())
              .filter(late -> writer.applied().changes() == 0);
      if (entry.has(OutboxEntry.SYSTEM)) {
        noteReturned(entry);
        writer.done(Outcome.EXECUTED);
      } else if (refusal.isPresent() || entry.payload().size() > LedgerMessage.PAYLOAD_BYTES_MAX) {
        writer.done(refusal.orElse(Outcome.FAILED));
      } else if (haveContracts.getOrDefault(sharing.other(), true)) {
        onCall(entry);
      } else if (!isFrom(sharing.other().asAddress(), entry)) {
        writer.done(Outcome.FAILED);
      } else if (PayloadHash.referenceIn(entry).isPresent()) {
        fail(entry, "was lost by its nodes: run `mallard reconcile start` again");
      } else {
        onShared(entry);
      }
    }

    private void noteReturned(OutboxEntry entry) {
      Receipts.returnedIn(entry)
          .filter(payload -> rules.kind() == Rules.Kind.CONTRACT)
          .flatMap(payload -> ContractCodec.decode(payload, 0))
          .ifPresent(change ->
              writer
                  .findings()
                  .add(
                      rules.keysOf(change).from(),
                      "the contract did not take its change: it reverted, or needs more than "
                          + rules.gas()
                          + " gas"));
    }

    private void onCall(OutboxEntry entry) throws IOException {
      boolean isHeard = rules.kind() == Rules.Kind.CONTRACT && isFrom(rules.contract(), entry);
      Optional<Change> change =
          isHeard ? ContractCodec.decode(entry.payload(), 1) : Optional.empty();
      write(change.map(one -> new Batch(List.of(one), writer.applied().point())));
    }

    private void onShared(OutboxEntry entry) throws IOException {
      SharingProto.Envelope message;
      Rules theirs;
      Optional<Batch> batch;
      try {
        message = Envelope.read(entry.payload());
        theirs = Rules.read(message.getRules());
        batch = Batch.read(message.getBatch(), rules);
      } catch (IllegalArgumentException unsound) {
        fail(entry, "is malformed or against the rules; nothing of it was applied");
        return;
      }
      if (message.hasHello()) {
        remember(
            sharing.theirFormatKey(),
            Bytes.ofUnsignedLong(Math.max(0, message.getHello().getFormat())));
      } else if (!theirs.equals(Rules.NONE)) {
        remember(sharing.theirRulesKey(), theirs.toBytes());
      } else {
        write(batch);
      }
    }

    private void write(Optional<Batch> sound) throws IOException {
      if (sound.isEmpty()) {
        writer.done(Outcome.FAILED);
      } else {
        writer.write(sound.get(), rules.isCopy() && hasSwitched(sharing.other()));
      }
    }

    private void remember(Key key, Bytes value) throws IOException {
      writer.commit();
      writer.done(Outcome.EXECUTED);
      writer.commit(0, writes -> writes.put(key, value));
    }

    private void fail(OutboxEntry entry, String reason) {
      writer
          .findings()
          .add(
              Key.EMPTY,
              "message " + entry.index() + " of chain " + sharing.other() + " " + reason);
      writer.done(Outcome.FAILED);
    }
  }

  private static boolean isFrom(BridgeAddress sender, OutboxEntry entry) {
    return entry.sender().equals(Bytes.wrap(sender.toBytes()));
  }
}
