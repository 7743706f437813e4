package dev.mallard.chain.algorand;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.abi.AbiEvent;
import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.codec.Msgpack;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import tools.jackson.databind.json.JsonMapper;

/**
 * A stand-in for an algod with one connection, whose Outbox has sent one entry. Its Inbox has
 * accepted one entry in each round, so that algods agree only if they are asked for the same round.
 */
final class StubAlgod implements AutoCloseable {
  static final Bytes32 GENESIS = Bytes32.ZERO.not();
  static final long OUTBOX = 1;
  static final long INBOX = 2;
  static final long REGISTRY = 3;
  static final long ENTRY_ROUND = 8;
  static final long TABLE_END = 1_000;

  private static final int SOURCE_BYTES = 200;
  private static final int STREAM_BYTES = 466;

  volatile long round = 20;
  volatile long oldestBlock;
  volatile long firstForgedBlock = Long.MAX_VALUE;
  volatile boolean forgesBoxes;
  volatile boolean hidesBoxes;
  volatile boolean isDown;

  /** The payload of the entry. The blocks, their hashes and the Outbox's box all follow from it. */
  volatile Bytes payload = Bytes.of(1);

  /** The round in its status, if that is higher than the true one. */
  volatile long claimedRound;

  volatile Consumer<String> beforeRequest = _ -> {};
  volatile Runnable afterStatus = () -> {};
  final AtomicInteger requests = new AtomicInteger();

  private final StubHttpServer server;

  private record Response(int status, Bytes body) {
    static Response json(int status, Map<String, ?> body) {
      return new Response(status, Bytes.wrap(JsonMapper.shared().writeValueAsBytes(body)));
    }

    static Response error(int status, String message) {
      return json(status, Map.of("message", message));
    }
  }

  StubAlgod() throws IOException {
    server = StubHttpServer.start("/", this::handle);
  }

  URI url() {
    return URI.create(server.url());
  }

  Bytes32 hash(long number) {
    return Sha512t256.hash("BH", header(number).encoded());
  }

  @Override
  public void close() {
    server.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      beforeRequest.accept(exchange.getRequestURI().getPath());
      requests.incrementAndGet();
      Response response = isDown ? Response.error(500, "down") : respond(exchange.getRequestURI());
      exchange.sendResponseHeaders(response.status(), response.body().size());
      exchange.getResponseBody().write(response.body().toArray());
    }
  }

  private Response respond(URI url) {
    String[] path = url.getPath().split("/", -1);
    return switch (path[2]) {
      case "status" -> status();
      case "transactions" ->
          Response.json(
              200,
              Map.of(
                  "genesis-id",
                  "stub",
                  "genesis-hash",
                  GENESIS.toBase64String(),
                  "min-fee",
                  1_000,
                  "fee",
                  0,
                  "last-round",
                  round));
      case "blocks" -> block(Long.parseLong(path[3]));
      default ->
          boxes(
              Long.parseLong(path[3]),
              Stream.of(url.getQuery().split("&", -1))
                  .map(pair -> pair.split("=(b64:)?", 2))
                  .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    };
  }

  private Response status() {
    long last = Math.max(round, claimedRound);
    afterStatus.run();
    return Response.json(
        200,
        Map.of(
            "last-round",
            last,
            "last-version",
            "v42",
            "time-since-last-round",
            0,
            "catchup-time",
            0));
  }

  private Response block(long number) {
    return number < oldestBlock || number > round
        ? Response.error(404, "failed to retrieve information from the ledger")
        : new Response(
            200,
            MsgpackMap.EMPTY
                .with(
                    "block",
                    header(number)
                        .withList(
                            "txns",
                            number == ENTRY_ROUND ? List.of(sendCall()) : List.<MsgpackMap>of(),
                            MsgpackMap::toValue))
                .encoded());
  }

  private MsgpackMap header(long number) {
    return MsgpackMap.EMPTY
        .with("rnd", number)
        .with("ts", number < firstForgedBlock ? number : number + 1)
        .withFixedBytes("gh", GENESIS)
        .withFixedBytes("prev", number == 0 ? Bytes32.ZERO : hash(number - 1))
        .withFixedBytes("txn", number == ENTRY_ROUND ? commitment(sendCall()) : Bytes32.ZERO);
  }

  private static Bytes32 commitment(MsgpackMap call) {
    TransactionId id = TransactionId.of(call.get("txn").map().withFixedBytes("gh", GENESIS));
    return Sha512t256.hash("TL", id.bytes(), Sha512t256.hash("STIB", call.encoded()));
  }

  private MsgpackMap sendCall() {
    String fields = "(uint64,uint64," + EntryHeader.TYPE + ",byte[32],byte[])";
    Bytes log =
        Bytes.concatenate(
            AbiEvent.of("Sent" + fields).selector(),
            AbiTuple.of(fields)
                .encode(
                    List.of(
                        RemoteStream.CHAIN.value(),
                        1L,
                        EntryHeader.of(entry()).fields(),
                        accumulator(),
                        payload)));
    return MsgpackMap.EMPTY
        .with("txn", MsgpackMap.EMPTY.with("type", "appl").with("apid", OUTBOX))
        .with("dt", MsgpackMap.EMPTY.withList("lg", List.of(log), Msgpack::binary));
  }

  OutboxEntry entry() {
    Bytes account = Bytes.repeat((byte) 1, 20);
    return new OutboxEntry(1, account, account, 50_000, 0, 0, BigInteger.ZERO, payload);
  }

  private Hash32 accumulator() {
    return new KeccakAccumulator().extend(RemoteStream.OUTGOING, Hash32.ZERO, entry());
  }

  private Response boxes(long application, Map<String, String> query) {
    long at = query.containsKey("round") ? Long.parseLong(query.get("round")) : round;
    if (at > round || at < round - 4) {
      return Response.error(400, "the round is not available");
    }
    Bytes name =
        application == REGISTRY
            ? Bytes.concatenate(Bytes.of('t'), Bytes.ofUnsignedLong(1))
            : Bytes.concatenate(Bytes.of('s'), Bytes.ofUnsignedLong(RemoteStream.CHAIN.value()));
    Map<String, ?> box =
        Map.of(
            "round",
            at,
            "name",
            name.toBase64String(),
            "value",
            value(application, at).toBase64String());
    if (query.containsKey("name")) {
      return hidesBoxes ? Response.error(404, "box not found") : Response.json(200, box);
    }
    return Response.json(200, Map.of("round", at, "boxes", hidesBoxes ? List.of() : List.of(box)));
  }

  private Bytes value(long application, long at) {
    long error = forgesBoxes ? 7 : 0;
    if (application == REGISTRY) {
      return Bytes.concatenate(
          Bytes32.ZERO, new StoredTable(RemoteStream.table(), TABLE_END + error).payload());
    }
    if (application == INBOX) {
      // The count, the sequence and the epoch.
      return Bytes.wrap(
          ByteBuffer.allocate(SOURCE_BYTES).putLong(at + error).putLong(at).putLong(80, 1).array());
    }
    // The count, the accumulator, the first epoch and the three bundle limits.
    return Bytes.wrap(
        ByteBuffer.allocate(STREAM_BYTES)
            .putLong(1)
            .put(accumulator().toBytes())
            .putLong(48, 1 + error)
            .position(104)
            .putLong(64)
            .putLong(65_536)
            .putLong(8_000_000)
            .array());
  }
}
