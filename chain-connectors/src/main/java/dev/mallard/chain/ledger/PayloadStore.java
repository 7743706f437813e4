package dev.mallard.chain.ledger;

import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.PeerChannel;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the payloads that a ledger's blocks only refer to, and replicates them among its nodes
 * ([OUT-4]). A payload is on the disks of a majority before a block refers to it, and stays there
 * until its receipt arrives. Calls are blocking. Thread-safe.
 */
public final class PayloadStore implements AutoCloseable {
  /**
   * The limit on the total size of one stream's stored payloads that await a receipt. At this size,
   * the sender pauses until receipts arrive ([G-4]).
   */
  public static final long WINDOW_BYTES = 256L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(PayloadStore.class);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);
  private static final int QUEUE_SIZE_MAX = 256;

  private final PayloadFolder folder;
  private final BridgeAddress self;
  private final PayloadHash hash;
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final ThreadPoolExecutor worker =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(QUEUE_SIZE_MAX),
          Thread.ofPlatform().name("payloads").daemon().factory());
  private volatile PeerChannel peers = (peer, message) -> false;

  /**
   * Creates a store without accessing the disk.
   *
   * @param self this node's bridge key
   * @param isSigned whether the node's streams are signed; if so, the digest of each payload that
   *     it sends is a SHA-256 hash, and otherwise a checksum
   */
  public PayloadStore(Path folder, BridgeAddress self, boolean isSigned) {
    this.folder = new PayloadFolder(folder);
    this.self = self;
    this.hash = isSigned ? PayloadHash.SHA_256 : PayloadHash.CHECKSUM;
  }

  /** Collects the validators' responses to a request about one payload. */
  private static final class Request {
    private final PayloadId id;
    private final Set<BridgeAddress> validators;
    private final Set<BridgeAddress> stored = new HashSet<>();
    private final Set<BridgeAddress> missing = new HashSet<>();

    Request(PayloadId id, Set<BridgeAddress> validators) {
      this.id = id;
      this.validators = validators;
    }

    synchronized void onResponse(BridgeAddress from, boolean isStored) {
      if (validators.contains(from)) {
        (isStored ? stored : missing).add(from);
      }
      notifyAll();
    }

    synchronized boolean isMajority(Set<BridgeAddress> responders) {
      return 2 * responders.size() > validators.size();
    }

    synchronized boolean await(BooleanSupplier condition) throws InterruptedIOException {
      long deadline = System.nanoTime() + RESPONSE_TIMEOUT.toNanos();
      try {
        while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
          TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("stopped");
      }
      return condition.getAsBoolean();
    }
  }

  PeerChannel.Receiver attach(PeerChannel channel) {
    peers = channel;
    return (from, message, done) -> {
      try {
        worker.execute(() -> receive(from, message, done));
      } catch (RejectedExecutionException full) {
        done.run(); // The message is dropped; the peer will repeat its request.
      }
    };
  }

  /**
   * Stores a payload locally and sends it to the other validators. Returns once a majority of all
   * validators has it on disk, and throws if that does not happen in time.
   */
  PayloadId replicate(RsmId destination, long index, Bytes payload, Set<BridgeAddress> validators)
      throws IOException {
    Request request =
        new Request(new PayloadId(destination, index, hash, hash.digest(payload)), validators);
    requests.add(request);
    try {
      broadcast(validators, new PayloadMessage(PayloadMessage.Kind.STORE, request.id, payload));
      folder.write(request.id, payload);
      request.onResponse(self, true);
      if (!request.await(() -> request.isMajority(request.stored))) {
        throw new IOException(
            "changes are not sent until a majority of this cluster's "
                + validators.size()
                + " nodes has stored them: start the other nodes, and check their disks");
      }
      return request.id;
    } finally {
      requests.remove(request);
    }
  }

  /** Returns a payload from this node's disk, or empty if it is missing or corrupt. */
  Optional<Bytes> read(PayloadId id) throws IOException {
    return folder.read(id);
  }

  /**
   * Fetches a payload from the other nodes, and stores it locally.
   *
   * @return empty if the payload is lost: a majority of the validators lacks it, and no node sent
   *     it in time
   * @throws IOException if no node sent the payload, but too few responded to conclude that it is
   *     lost
   */
  Optional<Bytes> fetch(PayloadId id, Set<BridgeAddress> validators) throws IOException {
    Request request = new Request(id, validators);
    requests.add(request);
    try {
      request.onResponse(self, false);
      broadcast(validators, new PayloadMessage(PayloadMessage.Kind.FETCH, id));
      boolean _ =
          request.await(() -> !request.stored.isEmpty() || request.missing.containsAll(validators));
      Optional<Bytes> payload = folder.read(id);
      if (payload.isEmpty() && !request.isMajority(request.missing)) {
        throw new IOException(
            "message "
                + id.index()
                + " is not on this node's disk, and too few other nodes respond");
      }
      return payload;
    } finally {
      requests.remove(request);
    }
  }

  /**
   * Deletes the payloads of a stream's entries up to and including {@code index}. Call it once the
   * destination's receipts have confirmed those entries.
   */
  void release(RsmId destination, long index) throws IOException {
    folder.deleteUpTo(destination, index);
  }

  /** Returns the total size of the payloads that this node stores for a stream, in bytes. */
  public long bytes(RsmId destination) throws IOException {
    return folder.bytes(destination);
  }

  private void broadcast(Set<BridgeAddress> validators, PayloadMessage message) {
    List<BridgeAddress> others = validators.stream().filter(key -> !key.equals(self)).toList();
    if (!others.isEmpty()) {
      Bytes bytes = message.toBytes();
      others.forEach(peer -> peers.send(peer, bytes));
    }
  }

  private void receive(BridgeAddress from, Bytes bytes, Runnable done) {
    try {
      Optional<PayloadMessage> message = PayloadMessage.read(bytes);
      if (message.isPresent()) {
        onMessage(from, message.get());
      }
    } catch (IOException e) {
      // Debug level suffices: the sending node reports a failed replication in its health check.
      LOG.debug("a peer's payload was not handled: {}", e.toString());
    } finally {
      done.run();
    }
  }

  private void onMessage(BridgeAddress from, PayloadMessage message) throws IOException {
    PayloadId id = message.id();
    switch (message.kind()) {
      case STORE -> {
        if (id.matches(message.payload()) && bytes(id.destination()) < 2 * WINDOW_BYTES) {
          folder.write(id, message.payload());
          onResponse(from, id, true);
          peers.send(from, new PayloadMessage(PayloadMessage.Kind.STORED, id).toBytes());
        }
      }
      case FETCH ->
          peers.send(
              from,
              folder
                  .read(id)
                  .map(payload -> new PayloadMessage(PayloadMessage.Kind.STORE, id, payload))
                  .orElseGet(() -> new PayloadMessage(PayloadMessage.Kind.MISSING, id))
                  .toBytes());
      case STORED -> onResponse(from, id, true);
      case MISSING -> onResponse(from, id, false);
    }
  }

  private void onResponse(BridgeAddress from, PayloadId id, boolean isStored) {
    for (Request request : requests) {
      if (request.id.equals(id)) {
        request.onResponse(from, isStored);
      }
    }
  }

  @Override
  public void close() {
    worker.shutdownNow();
  }

  /**
   * A message with which the nodes of one ledger replicate a payload that is stored outside its
   * blocks ([OUT-4]). It is encoded as one byte for the kind, one byte for the length of the id,
   * the id, and the payload.
   */
  record PayloadMessage(Kind kind, PayloadId id, Bytes payload) {
    /** The message type, encoded as one ASCII letter. */
    enum Kind {
      /** Asks the receiver to store the payload. This is also the response to {@link #FETCH}. */
      STORE('s'),
      /** Confirms that the sender has the payload on disk. */
      STORED('d'),
      /** Asks the receiver to send the payload. */
      FETCH('f'),
      /** Reports that the sender does not have the payload. */
      MISSING('m');

      private final byte code;

      Kind(char letter) {
        this.code = (byte) letter;
      }
    }

    PayloadMessage(Kind kind, PayloadId id) {
      this(kind, id, Bytes.EMPTY);
    }

    Bytes toBytes() {
      byte[] name = id.name().getBytes(StandardCharsets.US_ASCII);
      return Bytes.wrap(
          ByteBuffer.allocate(2 + name.length + payload.size())
              .put(kind.code)
              .put((byte) name.length)
              .put(name)
              .put(payload.toArrayUnsafe())
              .array());
    }

    /** Decodes a message, or returns empty if it is malformed or from a later version. */
    static Optional<PayloadMessage> read(Bytes message) {
      int payloadAt =
          message.size() < 2 ? Integer.MAX_VALUE : 2 + Byte.toUnsignedInt(message.get(1));
      if (payloadAt > message.size()) {
        return Optional.empty();
      }
      String name =
          new String(message.slice(2, payloadAt - 2).toArray(), StandardCharsets.US_ASCII);
      Bytes payload = Bytes.wrap(message.slice(payloadAt).toArray());
      return Arrays.stream(Kind.values())
          .filter(kind -> kind.code == message.get(0))
          .findFirst()
          .flatMap(kind -> PayloadId.parse(name).map(id -> new PayloadMessage(kind, id, payload)));
    }
  }
}
