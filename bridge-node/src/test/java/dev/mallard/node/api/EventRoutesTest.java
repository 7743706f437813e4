package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.events.EventStream;
import dev.mallard.node.api.events.MessageSnapshot;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.EventLimits;
import dev.mallard.node.api.http.Response;
import dev.mallard.node.api.http.ResponseWriter;
import dev.mallard.node.api.json.MessageJson;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.MessageReader;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EventRoutesTest {
  private static final EventLimits SHORT_LIMITS = new EventLimits(32, 60, 1, 2, 20, 100);

  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  @BeforeEach
  void start() throws IOException {
    rest =
        new RestFixture(
            new ApiLimits(8 << 20, 30, 2_048, 8_192, 20_000, 40_000, 16, 64, 2, SHORT_LIMITS),
            new NodeConfig.Api("127.0.0.1", 0, Optional.empty()));
  }

  @AfterEach
  void stop() throws IOException {
    rest.close();
  }

  private void put(long index, MessageStage last) {
    rest.view().index().add(FakeNodeView.OUT, index, last, Optional.empty());
  }

  /** A client that reads server-sent events as a browser does. */
  private static final class Listener implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader lines;

    Listener(Socket socket, String path) throws IOException {
      this.socket = socket;
      socket
          .getOutputStream()
          .write(
              ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n")
                  .getBytes(StandardCharsets.ISO_8859_1));
      this.lines =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      assertEquals("HTTP/1.1 200 OK", lines.readLine());
      assertEquals("Content-Type: text/event-stream", lines.readLine());
      next("retry: ");
    }

    /** Skips to the next line that begins with {@code start}, and returns the rest of that line. */
    String next(String start) throws IOException {
      String line = lines.readLine();
      while (line != null && !line.startsWith(start)) {
        line = lines.readLine();
      }
      if (line == null) {
        throw new IOException("the stream has ended");
      }
      return line.substring(start.length());
    }

    JsonObject message() throws IOException {
      assertEquals("message", next("event: "));
      return new JsonObject(next("data: "));
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private Listener listen(String path) throws IOException {
    return new Listener(rest.connect(), path);
  }

  @Test
  void aMessageStreamSendsTheCurrentStateAndEachChange() throws Exception {
    put(7, MessageStage.SENT);
    try (Listener listener = listen("/v1/messages/1-2-7/events")) {
      assertEquals("sent", listener.message().getString("state"));
      put(7, MessageStage.CROSSED);
      assertEquals("crossed", listener.message().getString("state"));
      listener.next(":"); // An idle stream sends a keep-alive comment.
      put(7, MessageStage.QUACKED);
      assertEquals("quacked", listener.message().getString("state"));
      put(7, MessageStage.RECEIPT);
      listener.next("id: " + EventStream.FINAL);
      assertEquals("receipt", new JsonObject(listener.next("data: ")).getString("state"));
      assertThrows(
          IOException.class,
          () -> listener.next("event: "),
          "the stream ends after the final event");
    }
  }

  @Test
  void streamsReportAGapAndItsEnd() throws Exception {
    rest.view().setGaps(IndexStatus.StreamIndex.unread(FakeNodeView.OUT));
    try (Listener one = listen("/v1/messages/1-2-8/events");
        Listener all = listen("/v1/events")) {
      assertEquals("unknown", one.next("event: "));
      assertEquals("incomplete", all.next("event: "));
      for (Listener listener : List.of(one, all)) {
        assertEquals(
            "not-read",
            new JsonObject(listener.next("data: ")).getJsonObject("unknown").getString("reason"));
      }
      rest.view().setGaps();
      assertEquals("{}", one.next("data: "));
      assertEquals("{}", all.next("data: "));
    }
  }

  @Test
  void aStreamThatIsNotServedIsIncompleteUntilItIs() throws Exception {
    rest.view().setGaps(IndexStatus.StreamIndex.unread(FakeNodeView.OUT));
    try (Listener listener = listen("/v1/events?stream=1-3")) {
      assertEquals("incomplete", listener.next("event: "));
      assertEquals(
          "remote",
          new JsonObject(listener.next("data: ")).getJsonObject("unknown").getString("reason"));
      rest.view()
          .setGaps(IndexStatus.StreamIndex.unread(new StreamId(FakeNodeView.LOCAL, new RsmId(3))));
      assertEquals(
          "not-read",
          new JsonObject(listener.next("data: ")).getJsonObject("unknown").getString("reason"));
    }
  }

  @Test
  void aStreamWaitsForAnUnknownMessage() throws Exception {
    try (Listener listener = listen("/v1/messages/1-2-8/events")) {
      assertEquals("unknown", listener.next("event: "));
      put(8, MessageStage.SENT);
      assertEquals("1-2-8", listener.message().getString("id"));
    }
  }

  @Test
  void aFilteredStreamSendsAllMatchingChanges() throws Exception {
    String sender = FakeMessageIndex.SENDER.toHexString();
    try (Listener all = listen("/v1/events");
        Listener own = listen("/v1/events?account=" + sender + "&stream=1-2");
        Listener other = listen("/v1/events?account=0x00000000000000000000000000000000000000bb")) {
      put(1, MessageStage.SENT);
      put(2, MessageStage.SENT);
      for (Listener listener : List.of(all, own)) {
        assertEquals("1-2-1", listener.message().getString("id"));
        assertEquals("1-2-2", listener.message().getString("id"));
      }
      assertEquals("", other.next(":"), "only a keep-alive is sent");
      put(2, MessageStage.SENT); // The state is unchanged, so no event is sent.
      put(3, MessageStage.SENT);
      assertEquals("1-2-3", all.message().getString("id"));
    }
  }

  /**
   * Sending one event per changed message to each of many event streams would monopolize the
   * server's only thread.
   */
  @Test
  @Tag("G-4")
  void excessChangesAreCountedInOneSkippedEvent() throws Exception {
    try (Listener listener = listen("/v1/events")) {
      // The server has one thread, so the reply to this request proves the listener is registered.
      assertEquals(200, rest.get("/v1/status").statusCode());
      rest.view().index().change(FakeNodeView.OUT, 500);
      assertEquals("skipped", listener.next("event: "));
      assertEquals("{\"messages\":400}", listener.next("data: "));
    }
  }

  @Test
  void aLongPollReturnsWhenTheStateChanges() throws Exception {
    put(3, MessageStage.SENT);
    CompletableFuture<HttpResponse<String>> waiting = getAsync("/v1/messages/1-2-3?while=sent");
    assertEquals(200, rest.get("/v1/messages/1-2-3").statusCode());
    assertFalse(waiting.isDone());
    put(3, MessageStage.HELD);
    JsonObject message = new JsonObject(waiting.get(10, TimeUnit.SECONDS).body());
    assertEquals("held", message.getString("state"));
    assertEquals("held", rest.json("/v1/messages/1-2-3?while=sent").getString("state"));
    assertEquals(404, rest.get("/v1/messages/1-2-4?while=sent").statusCode());
    assertEquals(400, rest.get("/v1/messages/1-2-3?while=gone").statusCode());
  }

  private CompletableFuture<HttpResponse<String>> getAsync(String path) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return rest.get(path);
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    });
  }

  @Test
  void aLongPollReturnsTheUnchangedStateAfterItsTimeout() throws Exception {
    put(5, MessageStage.SENT);
    assertEquals("sent", rest.json("/v1/messages/1-2-5?while=sent").getString("state"));
    assertEquals(404, rest.get("/v1/messages/1-2-6?while=unknown").statusCode());
  }

  /**
   * All clients share one limit on event streams. When one client's many streams exceed it, the
   * server closes that client's oldest streams, and keeps another client's single stream open.
   */
  @ParameterizedTest
  @CsvSource({"127.0.0.2, Accept: */*", "127.0.0.1, X-Forwarded-For: 203.0.113.1"})
  @Tag("G-4")
  void aThousandStreamsOfOneClientDoNotEvictAnotherClient(String address, String header)
      throws Exception {
    List<Socket> greedy = new ArrayList<>();
    Socket honestSocket = new Socket();
    honestSocket.bind(new InetSocketAddress(address, 0));
    honestSocket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), rest.port()));
    honestSocket.setSoTimeout(20_000);
    try (Listener honest = new Listener(honestSocket, "/v1/events")) {
      for (int i = 0; i < 1_000; i++) {
        greedy.add(rest.connect());
        greedy
            .getLast()
            .getOutputStream()
            .write(
                ("GET /v1/events HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\n\r\n")
                    .getBytes(StandardCharsets.ISO_8859_1));
      }
      assertEquals(200, rest.get("/v1/status").statusCode());
      put(9, MessageStage.SENT);
      assertEquals("1-2-9", honest.message().getString("id"));
    } finally {
      for (Socket socket : greedy) {
        socket.close();
      }
    }
  }

  @Test
  @Tag("G-4")
  void aClientThatNeverReadsIsDisconnected() throws Exception {
    try (Socket nonReader = new Socket()) {
      nonReader.setReceiveBufferSize(1_024);
      nonReader.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), rest.port()));
      nonReader
          .getOutputStream()
          .write(
              "GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.ISO_8859_1));
      long deadline = System.nanoTime() + 60_000_000_000L;
      long nextAt = System.nanoTime();
      boolean isOpen = true;
      MessageStage last = MessageStage.HELD;
      while (isOpen && System.nanoTime() - deadline < 0) {
        if (System.nanoTime() - nextAt < 0) {
          Thread.onSpinWait();
          continue;
        }
        // Iterations are 20 ms apart, because each writes a byte to test the connection. Too many
        // such bytes would make the server disconnect the client for the wrong reason.
        nextAt += 20_000_000;
        // An event is sent only if a message changes, so the messages alternate between two states.
        last = last == MessageStage.SENT ? MessageStage.HELD : MessageStage.SENT;
        for (int index = 1; index <= 100; index++) {
          put(index, last);
        }
        isOpen = isOpen(nonReader);
      }
      assertFalse(isOpen, "still open after a minute of unread events");
      assertEquals(200, rest.get("/v1/status").statusCode());
    }
  }

  private static boolean isOpen(Socket socket) {
    try {
      socket.getOutputStream().write('x');
      return true;
    } catch (IOException closed) {
      return false;
    }
  }

  /**
   * A browser reconnects whenever an event stream ends, unless it gets status 204. The server
   * therefore responds with 204 after a message's final event, so that the browser does not fetch
   * that event endlessly.
   */
  @Test
  void reconnectingAfterTheFinalEventReturnsNoContent() throws Exception {
    FakeWriter writer = new FakeWriter();
    EventStream stream = EventStream.of(writer, new MessageId(FakeNodeView.OUT, 1), SHORT_LIMITS);
    put(1, MessageStage.RECEIPT);
    var answer = new MessageReader(rest.view(), false).find(new MessageId(FakeNodeView.OUT, 1));
    var json =
        answer
            .report()
            .map(report -> MessageJson.of(report, rest.view().traits(), new FakeGuide()));
    stream.onUpdate(new MessageSnapshot(json, Optional.empty(), Bytes.of(1)));
    assertTrue(writer.hasEnded);
    assertFalse(stream.isWaiting());
    HttpResponse<String> again =
        rest.get("/v1/messages/1-2-1/events", "Last-Event-ID", EventStream.FINAL);
    assertEquals(204, again.statusCode());
  }

  private static final class FakeWriter implements ResponseWriter {
    private boolean hasEnded;

    @Override
    public void send(Response response) {}

    @Override
    public void sendEvent(Bytes event) {}

    @Override
    public void end() {
      hasEnded = true;
    }

    @Override
    public boolean isOpen() {
      return !hasEnded;
    }
  }
}
