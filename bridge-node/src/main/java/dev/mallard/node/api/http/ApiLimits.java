package dev.mallard.node.api.http;

import dev.mallard.picsou.internal.limit.Bounds;

/**
 * The resource limits for REST clients ([G-4]).
 *
 * @param memoryBytes the memory shared by all connections, which covers 32 KiB per connection and
 *     the responses that clients have not read yet; see {@link ConnectionMemoryBudget}
 * @param secondsMax the timeout for each of three phases: receiving the request, handling it, and
 *     sending the response
 * @param requestLineBytesMax the maximum size of the request line (method, URL and version)
 * @param headerBytesMax the maximum total size of a request's headers
 * @param requestsPerSecond the sustained request rate allowed per client
 * @param requestsBurst the number of requests that a client may send in a burst
 * @param clientsMax the number of clients whose rate is tracked; the least recently seen client is
 *     evicted first
 * @param readsWaitingMax the maximum number of queued or running reads of the message index, both
 *     per client and in the shared thread pool; a further read gets status 503
 * @param readThreads the number of threads that read the index
 * @param events the limits for event streams and long polls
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
  /** Returns limits that suffice for an interactive user, a dashboard and a metrics scraper. */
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
