package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.wire.PeerMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Maintains the counters that {@link PeerTraffic} reports. Thread-safe. */
public final class TrafficCounter {
  private final Map<Class<?>, LongAdder> received = new ConcurrentHashMap<>();
  private final LongAdder handshakes = new LongAdder();
  private final LongAdder throttled = new LongAdder();
  private final LongAdder bans = new LongAdder();

  void onReceived(List<PeerMessage> messages) {
    for (PeerMessage message : messages) {
      received.computeIfAbsent(message.getClass(), kind -> new LongAdder()).increment();
    }
  }

  void onHandshake() {
    handshakes.increment();
  }

  void onThrottled() {
    throttled.increment();
  }

  void onBan() {
    bans.increment();
  }

  public PeerTraffic snapshot(long refused) {
    Map<String, Long> byKind = new HashMap<>();
    received.forEach((type, count) -> byKind.put(kind(type), count.sum()));
    return new PeerTraffic(byKind, handshakes.sum(), refused, throttled.sum(), bans.sum());
  }

  /**
   * Returns the metric label of a message class: {@code ack} for {@code AckMessage}, {@code
   * version_offer} for {@code VersionOffer}.
   */
  private static String kind(Class<?> type) {
    return type.getSimpleName()
        .replaceFirst("Message$", "")
        .replaceAll("(?<=.)([A-Z])", "_$1")
        .toLowerCase(Locale.ROOT);
  }
}
