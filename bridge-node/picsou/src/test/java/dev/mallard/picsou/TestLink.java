package dev.mallard.picsou;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.fixture.TestPorts;
import dev.mallard.fixture.Waiter;
import dev.mallard.picsou.internal.host.Instruments;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.wire.PeerMessage;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Two clusters on loopback, whose replicas use only the public API. */
final class TestLink implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  final List<Node> senders;
  final List<Node> receivers;
  final Cluster source;
  final Cluster destination;
  UnaryOperator<Picsou.Builder> options = builder -> builder;
  boolean isOnDisk = true;

  private final Path folder;
  private final List<Node> all = new ArrayList<>();

  TestLink(Path folder, int size, BiFunction<Long, List<Member>, Cluster> model) {
    this.folder = folder;
    senders = Stream.generate(() -> node(true)).limit(size).toList();
    receivers = Stream.generate(() -> node(false)).limit(size).toList();
    source = model.apply(1L, members(senders));
    destination = model.apply(2L, members(receivers));
  }

  static List<Member> members(List<Node> nodes) {
    return nodes.stream().map(node -> node.member).toList();
  }

  static ByteBuffer bytes(String text) {
    return StandardCharsets.UTF_8.encode(text);
  }

  /** Returns what a receiver records for the entries that {@link #transmit} sends. */
  static List<String> entries(long first, long last) {
    return LongStream.rangeClosed(first, last).mapToObj(i -> i + ": entry " + i).toList();
  }

  static void transmit(List<Node> nodes, long first, long last) throws InterruptedException {
    for (long index = first; index <= last; index++) {
      for (Node node : nodes) {
        node.picsou.transmit(index, bytes("entry " + index));
      }
    }
  }

  /** Returns instruments that drop the selected outgoing messages, as a full send queue does. */
  static Instruments dropping(Predicate<PeerMessage> isDropped) {
    return new Instruments() {
      @Override
      public PeerTransport transport(PeerTransport network) {
        InvocationHandler handler =
            (_, method, arguments) ->
                method.getName().equals("send") && isDropped.test((PeerMessage) arguments[1])
                    ? false
                    : method.invoke(network, arguments);
        return (PeerTransport)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PeerTransport.class}, handler);
      }
    };
  }

  Node node(boolean isSender) {
    Node node = new Node(isSender);
    all.add(node);
    return node;
  }

  TestLink start() throws IOException {
    for (Node node : all) {
      node.start();
    }
    all.forEach(node -> node.awaitPeers(all.size() - 1));
    return this;
  }

  @Override
  public void close() {
    all.forEach(Node::stop);
  }

  final class Node {
    final MemberKey key = MemberKey.generate();
    final Member member = new Member(key.id(), 1, "127.0.0.1:" + TestPorts.free());
    final List<String> received = new CopyOnWriteArrayList<>();
    final boolean isSender;
    Picsou picsou;

    Node(boolean isSender) {
      this.isSender = isSender;
    }

    Picsou.Builder builder() {
      return isSender ? builder(source, destination) : builder(destination, source);
    }

    Picsou.Builder builder(Cluster local, Cluster remote) {
      Picsou.Builder builder = options.apply(Picsou.builder(key, local, remote));
      return isOnDisk ? builder.dataFolder(folder.resolve(key.id())) : builder.inMemory();
    }

    void start() throws IOException {
      start(builder());
    }

    void start(Picsou.Builder builder) throws IOException {
      received.clear();
      picsou = builder.start();
      picsou.deliver(
          new Receiver() {
            @Override
            public void onEntry(long index, ByteBuffer payload) {
              received.add(index + ": " + StandardCharsets.UTF_8.decode(payload));
            }

            @Override
            public void onMembers(Cluster members) {
              received.add(members.toString());
            }
          });
    }

    void stop() {
      if (picsou != null) {
        picsou.close();
      }
    }

    /** Spares a test the loss timeout of entries that are sent before a connection is up. */
    void awaitPeers(int count) {
      Waiter.waitFor("the peers", TIMEOUT, () -> picsou.status().connectedPeers() >= count);
    }

    void awaitReceived(List<String> expected) {
      Waiter.waitForProcess(
          () -> "the entries; " + picsou.status(),
          TIMEOUT,
          () -> received.size() >= expected.size());
      assertEquals(expected, received);
    }
  }
}
