package dev.mallard.chain.etcd.share;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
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
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the entries that are delivered to an etcd cluster. It applies the changes of shared keys
 * that the local {@link Rules} allow. If the source chain has contracts, any account can send
 * messages, so only the contract that the rules name is accepted as a sender. Messages from other
 * senders fail. Thread-safe.
 */
public final class Applier implements Recipient {
  private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

  private final EtcdLedger ledger;
  private final LedgerDesk ledgerClient;
  private final CopySpaceReclaimer spaceManager;
  private final Map<RsmId, Boolean> haveContracts = new ConcurrentHashMap<>();
  private final Set<RsmId> switchedToDigests = ConcurrentHashMap.newKeySet();

  public Applier(EtcdLedger ledger, LedgerDesk ledgerClient) {
    this.ledger = ledger;
    this.ledgerClient = ledgerClient;
    this.spaceManager = new CopySpaceReclaimer(ledger);
  }

  @Override
  public List<Outcome> execute(RsmId source, List<OutboxEntry> entries) throws IOException {
    if (!haveContracts.containsKey(source)) {
      haveContracts.put(source, ledgerClient.link(source).hasContracts());
    }
    Sharing sharing = new Sharing(ledger, ledgerClient, source);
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
              spaceManager,
              (state, writer) ->
                  state.applied().first() > entries.getFirst().index()
                      // The ledger has already recorded this delivery's outcomes, and will
                      // ignore the placeholder outcomes returned here.
                      ? Optional.of(nothingToDo)
                      : new DeliveryAttempt(sharing, state.rules(), writer).execute(entries));
    }
    return outcomes.get();
  }

  /**
   * Returns whether the ledger stores digests instead of payloads for the stream to the given
   * chain. That switch happens only after all local nodes are upgraded, so it also shows that they
   * can all set changes aside until a snapshot is complete ({@link Staging}).
   */
  private boolean hasSwitchedToDigests(RsmId source) throws IOException {
    if (!switchedToDigests.contains(source) && ledgerClient.digestsFrom(source).isPresent()) {
      switchedToDigests.add(source);
    }
    return switchedToDigests.contains(source);
  }

  /** One attempt to apply a delivery. */
  private final class DeliveryAttempt {
    private final Sharing sharing;
    private final Rules rules;
    private final ChangeWriter writer;

    DeliveryAttempt(Sharing sharing, Rules rules, ChangeWriter writer) {
      this.sharing = sharing;
      this.rules = rules;
      this.writer = writer;
    }

    /**
     * Applies the entries and returns their outcomes. Returns empty if this cluster is a mirror's
     * standby copy and an entry's payload was lost. {@link #resynchronize} has then replaced the
     * rules, so the caller must make another attempt.
     */
    Optional<List<Outcome>> execute(List<OutboxEntry> entries) throws IOException {
      writer.begin(entries.getFirst().index());
      while (writer.progress().outcomes().size() < entries.size()) {
        OutboxEntry entry = entries.get(writer.progress().outcomes().size());
        if (rules.isCopy() && PayloadHash.referenceIn(entry).isPresent()) {
          resynchronize(entry);
          return Optional.empty();
        }
        execute(entry);
      }
      writer.commit();
      return Optional.of(writer.progress().outcomes().subList(0, entries.size()));
    }

    /**
     * Recovers from an entry whose payload the source's nodes have lost ([OUT-4]), by declaring the
     * same {@link Rules} under a new id. The source then sends a full snapshot. Changes still in
     * flight carry the old id and are rejected, because applying them without the lost changes
     * would make the copy inconsistent.
     */
    private void resynchronize(OutboxEntry lost) throws IOException {
      writer.commit();
      writer.completeEntry(Outcome.FAILED);
      writer.declare(Rules.of(rules.kind(), rules.shares()), writes -> {});
      LOG.warn(
          "the nodes of chain {} have lost message {}; requesting a snapshot",
          sharing.other(),
          lost.index());
    }

    private void execute(OutboxEntry entry) throws IOException {
      Optional<Outcome> refusal =
          Recipient.refusal(entry, ledgerClient.clock().instant())
              .filter(late -> writer.progress().changes() == 0);
      if (entry.has(OutboxEntry.SYSTEM)) {
        reportReturnedChange(entry);
        writer.completeEntry(Outcome.EXECUTED);
      } else if (refusal.isPresent() || entry.payload().size() > LedgerMessage.PAYLOAD_BYTES_MAX) {
        writer.completeEntry(refusal.orElse(Outcome.FAILED));
      } else if (haveContracts.getOrDefault(sharing.other(), true)) {
        onContractMessage(entry);
      } else if (!isFrom(sharing.other().asAddress(), entry)) {
        writer.completeEntry(Outcome.FAILED);
      } else if (PayloadHash.referenceIn(entry).isPresent()) {
        fail(entry, "was lost by its nodes: run `mallard reconcile start` again");
      } else {
        onClusterMessage(entry);
      }
    }

    private void reportReturnedChange(OutboxEntry entry) {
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

    private void onContractMessage(OutboxEntry entry) throws IOException {
      boolean isFromSharedContract =
          rules.kind() == Rules.Kind.CONTRACT && isFrom(rules.contract(), entry);
      Optional<Change> change =
          isFromSharedContract ? ContractCodec.decode(entry.payload(), 1) : Optional.empty();
      write(change.map(decoded -> new Batch(List.of(decoded), writer.progress().point())));
    }

    private void onClusterMessage(OutboxEntry entry) throws IOException {
      SharingProto.Envelope message;
      Rules remoteRules;
      Optional<Batch> batch;
      try {
        message = Envelope.read(entry.payload());
        remoteRules = Rules.read(message.getRules());
        batch = Batch.read(message.getBatch(), rules);
      } catch (IllegalArgumentException invalid) {
        fail(entry, "is malformed or against the rules; nothing of it was applied");
        return;
      }
      if (message.hasHello()) {
        storeAndComplete(writes -> storeHello(message.getHello(), writes));
      } else if (!remoteRules.equals(Rules.NONE)) {
        storeAndComplete(writes -> writes.put(sharing.remoteRulesKey(), remoteRules.toBytes()));
      } else {
        write(batch);
      }
    }

    private void write(Optional<Batch> validBatch) throws IOException {
      if (validBatch.isEmpty()) {
        writer.completeEntry(Outcome.FAILED);
      } else {
        writer.write(validBatch.get(), rules.isCopy() && hasSwitchedToDigests(sharing.other()));
      }
    }

    private void storeHello(SharingProto.Hello hello, Transaction writes) {
      writes.put(sharing.remoteFormatKey(), Bytes.ofUnsignedLong(Math.max(0, hello.getFormat())));
      if (hello.getProbe() > 0) {
        writes.put(sharing.remoteProbeKey(), Bytes.ofUnsignedLong(hello.getProbe()));
      }
      if (hello.getAnsweredProbe() > 0) {
        writes.put(sharing.answerKey(), Protos.bytes(ProbeAnswer.of(hello).toProto()));
      }
    }

    private void storeAndComplete(Consumer<Transaction> writes) throws IOException {
      writer.commit();
      writer.completeEntry(Outcome.EXECUTED);
      writer.commit(FileGrowth.NONE, writes);
    }

    private void fail(OutboxEntry entry, String reason) {
      writer
          .findings()
          .add(
              Key.EMPTY,
              "message " + entry.index() + " of chain " + sharing.other() + " " + reason);
      writer.completeEntry(Outcome.FAILED);
    }
  }

  private static boolean isFrom(BridgeAddress sender, OutboxEntry entry) {
    return entry.sender().equals(Bytes.wrap(sender.toBytes()));
  }
}
