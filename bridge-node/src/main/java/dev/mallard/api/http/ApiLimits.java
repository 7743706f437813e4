package dev.mallard.api.http;

import java.util.Locale;

/**
 * What REST clients may use ([G-4]).
 *
 * @param memoryBytes for all connections together, 32 KiB each, and the answers that clients have
 *     not taken yet; see {@link ConnectionMemoryBudget}
 * @param secondsMax for a request to come in, to be answered, and for the answer to be taken: each
 *     so long at the most
 * @param requestLineBytesMax method, URL and version
 * @param headerBytesMax all headers together
 * @param requestsPerSecond of one client, in the long run
 * @param requestsBurst of one client, at once
 * @param clientsMax clients whose rate is remembered; the one not seen for longest is forgotten
 *     first
 * @param readsWaitingMax index reads that wait or run, of one client and of all whose turn it is;
 *     one more is answered 503
 * @param readThreads that serve them
 * @param events for those who wait for changes
 */
public record ApiLimits(
    int memoryBytes,
    int secondsMax,
    int requestLineBytesMax,
    int headerBytesMax,
    int requestsPerSecond,
    int requestsBurst,
    int clientsMax,
    int readsWaitingMax,
    int readThreads,
    EventLimits events) {
  /** Good for a person, a dashboard and a scraper. */
  public static ApiLimits defaults() {
    return new ApiLimits(8 << 20, 30, 2_048, 8_192, 200, 400, 4_096, 64, 2, EventLimits.defaults());
  }

  public ApiLimits {
    checkPositive("memoryBytes", memoryBytes);
    checkPositive("secondsMax", secondsMax);
    checkPositive("requestLineBytesMax", requestLineBytesMax);
    checkPositive("headerBytesMax", headerBytesMax);
    checkPositive("requestsPerSecond", requestsPerSecond);
    checkPositive("clientsMax", clientsMax);
    checkPositive("readThreads", readThreads);
    if (requestsBurst < requestsPerSecond) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "requestsBurst %d < requestsPerSecond %d: the rate could never be reached",
              requestsBurst,
              requestsPerSecond));
    }
    if (events.pollSecondsMax() > secondsMax) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "pollSecondsMax %d > secondsMax %d: who waits would be cut off before",
              events.pollSecondsMax(),
              secondsMax));
    }
    if (readsWaitingMax < readThreads) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "readsWaitingMax %d < readThreads %d: threads would have nothing to do",
              readsWaitingMax,
              readThreads));
    }
  }

  private static void checkPositive(String name, int value) {
    if (value <= 0) {
      throw new IllegalArgumentException(name + " is " + value + ", must be positive");
    }
  }
}
