package dev.mallard.operations.evm.client;

import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Proves to the StakeRegistry, from a user's account, that an entry was sent. It records the
 * Outbox's current accumulator in the registry. It then proves ever earlier accumulators, back to
 * the entry, by submitting batches of the entry hashes in between. This works for an entry of any
 * age, whereas a bridge node's misbehaviour report reaches only recent ones. The batch boundaries
 * are fixed, so an interrupted proof can be resumed.
 */
public final class EntryProof {
  private static final int STEP_ENTRIES = 1_024;
  private static final long TRANSACTION_GAS = 80_000;
  private static final long ENTRY_GAS = 1_600;

  private final WritableChain deployment;
  private final Sent sent;
  private final BigInteger destination;

  public EntryProof(WritableChain deployment, Sent sent) {
    this.deployment = deployment;
    this.sent = sent;
    this.destination = BigInteger.valueOf(sent.stream().destination().value());
  }

  /** Returns one step that sends all transactions of the proof. */
  public Step step() throws IOException {
    long index = sent.entry().index();
    long later = count() - index;
    long transactions = 1 + Math.ceilDiv(later, STEP_ENTRIES);
    return new Step(
        "prove to the StakeRegistry that "
            + sent.id()
            + " was sent"
            + (transactions == 1 ? "" : ", in up to " + transactions + " transactions"),
        transactions * TRANSACTION_GAS + later * ENTRY_GAS,
        () -> isRecorded(index),
        Work.later(() -> prove(index)));
  }

  private Work recordBack(long recorded, long index) throws IOException {
    long noted = recorded;
    List<Work> batches = new ArrayList<>();
    List<Sent> entries = noted == index ? List.of() : readEntries(index, noted);
    while (noted > index) {
      int to = Math.toIntExact(noted - index);
      int from = (to - 1) / STEP_ENTRIES * STEP_ENTRIES;
      List<byte[]> hashes =
          entries.subList(from + 1, to + 1).stream().map(later -> later.hash().toBytes()).toList();
      noted = index + from;
      BigInteger count = BigInteger.valueOf(noted);
      byte[] acc = entries.get(from).acc().toBytes();
      batches.add(
          deployment.transaction(
              deployment.registryCall(
                  registry -> registry.noteFormerAcc(destination, count, acc, hashes))));
    }
    return new Work.Sequence(batches);
  }

  /**
   * Plans the proof of entry {@code index}. It works back from the lowest batch boundary ({@code
   * index} plus a multiple of {@link #STEP_ENTRIES}) whose accumulator the StakeRegistry already
   * holds. If there is none, it first records the Outbox's current accumulator.
   */
  private Work prove(long index) throws IOException {
    long before = count();
    for (long at = index; at <= before; at += STEP_ENTRIES) {
      if (isRecorded(at)) {
        return recordBack(at, index);
      }
    }
    if (isRecorded(before)) {
      return recordBack(before, index);
    }
    return Work.inOrder(
        deployment
            .transaction(deployment.registryCall(registry -> registry.noteAcc(destination)))
            .endingBatch(),
        Work.later(() -> recordBack(recordedSince(before), index)));
  }

  /** Returns the entry count at which the Outbox's accumulator has just been recorded. */
  private long recordedSince(long before) throws IOException {
    long after = count();
    for (long at = before; at <= after; at++) {
      if (isRecorded(at)) {
        return at;
      }
    }
    throw new IOException(
        "the chain's node does not show the recorded accumulator yet: repeat this command");
  }

  /**
   * Returns the entries with indexes {@code first} to {@code last}, inclusive, from the Outbox's
   * logs.
   */
  private List<Sent> readEntries(long first, long last) throws IOException {
    List<Log> logs =
        deployment.events(deployment.file().outbox(), Outbox.SENT_EVENT).since(sent.block()).all();
    List<Sent> entries =
        SentSearch.in(logs, deployment.file(), destination).stream()
            .filter(candidate ->
                candidate.entry().index() >= first && candidate.entry().index() <= last)
            .toList();
    if (entries.size() != last - first + 1) {
      throw new IOException(
          deployment.rpcLabel()
              + " lacks logs of entries "
              + first
              + " to "
              + last
              + ": use an archive RPC");
    }
    return entries;
  }

  private long count() throws IOException {
    return new SentSearch(deployment, destination).count();
  }

  private boolean isRecorded(long count) throws IOException {
    return !deployment
        .read(deployment.registryReader().accAt(destination, count))
        .equals(Hash32.ZERO);
  }
}
