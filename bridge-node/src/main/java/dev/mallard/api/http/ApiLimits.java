package dev.mallard.api.http;

import dev.mallard.limit.Bounds;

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
    Bounds.checkPositive("memoryBytes", memoryBytes);
    Bounds.checkPositive("requestLineBytesMax", requestLineBytesMax);
    Bounds.checkPositive("headerBytesMax", headerBytesMax);
    Bounds.checkPositive("clientsMax", clientsMax);
    Bounds.checkOrder("requestsPerSecond", requestsPerSecond, "requestsBurst", requestsBurst);
    Bounds.checkOrder("pollSecondsMax", events.pollSecondsMax(), "secondsMax", secondsMax);
    Bounds.checkOrder("readThreads", readThreads, "readsWaitingMax", readsWaitingMax);
  }
}
