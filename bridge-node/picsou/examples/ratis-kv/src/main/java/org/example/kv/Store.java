package org.example.kv;

import dev.mallard.picsou.Cluster;
import dev.mallard.picsou.Picsou;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.example.kv.Command.Members;
import org.example.kv.Command.Put;
import org.example.kv.Command.Received;

/**
 * The replicated state machine. It takes no snapshots, so Ratis replays the whole log at each
 * start, and every replica gives a command the same index.
 */
final class Store extends BaseStateMachine {
  private record Entry(long index, Command command) {}

  private final Picsou picsou;
  private final long localId;
  private final long resumeIndex;
  private final BlockingQueue<Entry> outgoing = new LinkedBlockingQueue<>();

  /** A key starts with the id of the cluster that wrote it, so the clusters never conflict. */
  private final Map<String, String> data = new TreeMap<>();

  /** The index of this cluster's last entry. Raft's own indexes would have gaps. */
  private long committed;

  /** The index of the other cluster's last applied entry. */
  private long applied;

  /** The other cluster's members after that entry. */
  private Cluster remote;

  Store(Picsou picsou, Cluster local, Cluster remote) {
    this.picsou = picsou;
    this.localId = local.id();
    this.remote = remote;
    this.resumeIndex = picsou.nextIndex();
  }

  /** Ratis calls this on every replica, for each committed command in order. */
  @Override
  public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    var entry = transaction.getLogEntry();
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    try {
      ByteString bytes = entry.getStateMachineLogEntry().getLogData();
      long index =
          switch (Command.decode(bytes.toStringUtf8())) {
            case Received received -> applyRemote(received);
            case Put put -> applyLocal(put, bytes.size());
            case Members(Cluster next) -> applyLocal(next);
          };
      return CompletableFuture.completedFuture(Message.valueOf(Long.toString(index)));
    } catch (IllegalArgumentException invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
  }

  private long applyLocal(Put put, int size) {
    // An entry that Picsou refuses must get no index, or it would block all later entries.
    require(size <= Picsou.ENTRY_BYTES_MAX, "the put is too large");
    data.put(localId + "/" + put.key(), put.value());
    return enqueue(put);
  }

  private long applyLocal(Cluster next) {
    require(next.id() == localId, "the members belong to another cluster");
    return enqueue(new Members(next));
  }

  private long enqueue(Command command) {
    committed++;
    if (committed >= resumeIndex) {
      outgoing.add(new Entry(committed, command));
    }
    return committed;
  }

  private long applyRemote(Received received) {
    require(received.index() <= applied + 1, "entry " + (applied + 1) + " was skipped");
    // Any replica may propose an entry, also again after a crash. Only the first copy counts.
    if (received.index() == applied + 1) {
      switch (received.command()) {
        case Put(String key, String value) -> data.put(remote.id() + "/" + key, value);
        case Members(Cluster next) -> remote = next;
        case Received _ -> throw new IllegalArgumentException("entries are not forwarded");
      }
      applied++;
      // The entry is committed in Raft, so its effect survives a crash.
      picsou.confirm(applied, remote);
    }
    return applied;
  }

  /** Transmits this cluster's entries. Backpressure blocks the calling thread, and never Raft. */
  void transmitForever() throws InterruptedException {
    while (true) {
      Entry entry = outgoing.take();
      if (entry.command() instanceof Members(Cluster next)) {
        picsou.transmitMembers(next.at(entry.index()));
      } else {
        ByteBuffer payload = StandardCharsets.UTF_8.encode(entry.command().encode());
        picsou.transmit(entry.index(), payload);
      }
    }
  }

  /** Answers the queries {@code dump} and {@code status} with lines of {@code key=value}. */
  @Override
  public synchronized CompletableFuture<Message> query(Message request) {
    Map<String, ?> answer = request.getContent().toStringUtf8().equals("dump") ? data : status();
    return CompletableFuture.completedFuture(
        Message.valueOf(
            answer.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"))));
  }

  private Map<String, ?> status() {
    var status = picsou.status();
    return new TreeMap<>(
        Map.of(
            "committed", committed,
            "quacked", status.quacked(),
            "applied", applied,
            "confirmed", status.confirmed(),
            "peers", status.connectedPeers(),
            "waitsFor", status.waitsFor()));
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
