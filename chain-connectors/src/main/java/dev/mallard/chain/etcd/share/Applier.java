package dev.mallard.chain.etcd.share;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.Receipts;
import dev.mallard.chain.ledger.Recipient;
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Carries out what arrives at an etcd cluster. Changes of shared keys are applied as far as the
 * {@link Rules} here allow. Of a chain with contracts, where anybody can send, only the contract is
 * heard that the rules name. Every other message fails. Thread-safe.
 */
public final class Applier implements Recipient {
  private static final int RACES_MAX = 1_000;

  private final EtcdLedger ledger;
  private final LedgerDesk desk;
  private final Map<RsmId, Boolean> haveContracts = new ConcurrentHashMap<>();

  /** Asks nothing yet. */
  public Applier(EtcdLedger ledger, LedgerDesk desk) {
    this.ledger = ledger;
    this.desk = desk;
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
    for (int races = 0; races < RACES_MAX; races++) {
      Sharing.State state = sharing.state();
      if (state.applied().first() > entries.getFirst().index()) {
        return nothingToDo; // the ledger has accepted them meanwhile, and takes no outcomes again
      }
      try {
        return new Run(sharing, state, entries.getFirst().index()).execute(entries);
      } catch (OvertakenException raced) {
        // It goes on behind what the other one has done.
      }
    }
    throw new IOException("others were faster " + RACES_MAX + " times");
  }

  /** Another node has applied something, or the rules have changed. */
  private static final class OvertakenException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** One try at a delivery. */
  private final class Run {
    private final Sharing sharing;
    private final Rules rules;
    private final long rulesAt;
    private final Findings findings;
    private Step step;
    private Applied applied;
    private Applied committed;
    private long committedAt;

    Run(Sharing sharing, Sharing.State state, long firstIndex) {
      this.sharing = sharing;
      this.rules = state.rules();
      this.rulesAt = state.rulesAt();
      this.findings = new Findings(sharing);
      this.step = new Step(sharing, rules);
      this.applied = state.applied().from(firstIndex);
      this.committed = applied;
      this.committedAt = state.appliedAt();
    }

    List<Outcome> execute(List<OutboxEntry> entries) throws IOException {
      while (applied.outcomes().size() < entries.size()) {
        execute(entries.get(applied.outcomes().size()));
      }
      commit(Map.of());
      return applied.outcomes().subList(0, entries.size());
    }

    private void execute(OutboxEntry entry) throws IOException {
      Optional<Outcome> refusal =
          Recipient.refusal(entry, desk.clock().instant()).filter(late -> applied.changes() == 0);
      if (entry.has(OutboxEntry.SYSTEM)) {
        noteReturned(entry);
        applied = applied.done(Outcome.EXECUTED);
      } else if (refusal.isPresent() || entry.payload().size() > LedgerMessage.PAYLOAD_BYTES_MAX) {
        applied = applied.done(refusal.orElse(Outcome.FAILED));
      } else if (haveContracts.getOrDefault(sharing.other(), true)) {
        onCall(entry);
      } else if (isFrom(sharing.other().asAddress(), entry)) {
        onShared(entry);
      } else {
        applied = applied.done(Outcome.FAILED);
      }
    }

    private void noteReturned(OutboxEntry entry) {
      Receipts.returnedIn(entry)
          .filter(payload -> rules.kind() == Rules.Kind.CONTRACT)
          .flatMap(payload -> ContractCodec.decode(payload, 0))
          .ifPresent(change ->
              findings.add(
                  rules.keysOf(change).from(),
                  "the contract did not take its change: it reverted, or needs more than "
                      + rules.gas()
                      + " gas"));
    }

    private void onCall(OutboxEntry entry) throws IOException {
      boolean isHeard = rules.kind() == Rules.Kind.CONTRACT && isFrom(rules.contract(), entry);
      Optional<Change> change =
          isHeard ? ContractCodec.decode(entry.payload(), 1) : Optional.empty();
      apply(change.map(one -> new Batch(List.of(one), /* isSnapshot= */ false, applied.point())));
    }

    private void onShared(OutboxEntry entry) throws IOException {
      Rules theirs = Rules.NONE;
      Optional<Batch> batch = Optional.empty();
      try {
        ProtoMessage message = new ProtoMessage(entry.payload());
        theirs = Rules.read(message.message(Batch.RULES_FIELD));
        batch = Batch.read(message.message(Batch.FIELD), rules);
      } catch (IllegalArgumentException unsound) {
        findings.add(
            Key.EMPTY,
            "message "
                + entry.index()
                + " of chain "
                + sharing.other()
                + " is malformed or against the rules; nothing of it was applied");
      }
      if (theirs.equals(Rules.NONE)) {
        apply(batch);
      } else {
        commit(Map.of());
        applied = applied.done(Outcome.EXECUTED);
        commit(Map.of(sharing.theirRulesKey(), theirs.write().toBytes()));
      }
    }

    /** A transaction of the other side stays one, unless it alone is too large for a step. */
    private void apply(Optional<Batch> sound) throws IOException {
      if (sound.isEmpty()) {
        applied = applied.done(Outcome.FAILED);
        return;
      }
      Batch batch = sound.get();
      int end = 0;
      for (int at = applied.changes(); at < batch.changes().size(); at++) {
        boolean isFirst = at >= end;
        end = isFirst ? batch.transactionEnd(at) : end;
        if (!step.hasRoom(batch.changes().subList(at, isFirst ? end : at + 1))) {
          commit(Map.of());
        }
        step.add(batch.changes().get(at));
        applied = applied.within(at + 1, batch.after(at + 1, applied.point()));
      }
      applied = applied.within(0, batch.reached().since(applied.point())).done(Outcome.EXECUTED);
    }

    /**
     * Where the stream stands comes first: by that a {@link ChangeFeed} knows the revision as the
     * bridge's.
     */
    private void commit(Map<Key, Bytes> more) throws IOException {
      if (applied.equals(committed)) {
        return;
      }
      Transaction writes =
          new Transaction()
              .ifUnchanged(sharing.rulesKey(), rulesAt)
              .ifUnchanged(sharing.appliedKey(), committedAt)
              .put(sharing.appliedKey(), applied.toBytes());
      step.writeWith(writes, findings);
      findings.writeWith(writes);
      more.forEach(writes::put);
      committedAt = sharing.etcd().commit(writes).orElseThrow(OvertakenException::new);
      committed = applied;
      step = new Step(sharing, rules);
    }
  }

  private static boolean isFrom(BridgeAddress sender, OutboxEntry entry) {
    return entry.sender().equals(Bytes.wrap(sender.toBytes()));
  }
}
