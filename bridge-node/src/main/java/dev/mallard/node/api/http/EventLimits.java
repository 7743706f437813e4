package dev.mallard.node.api.http;

import java.util.Locale;

/**
 * The resource limits for event streams and long polls ([G-4]).
 *
 * @param streamsMax the maximum number of concurrent event streams; when it is exceeded, the server
 *     closes the oldest stream whose client has at least half the average number of streams, see
 *     {@link ConnectionMemoryBudget}
 * @param streamSecondsMax the maximum duration of a stream; browsers reconnect automatically
 * @param quietSecondsMax the idle time after which a stream sends a keep-alive comment
 * @param pollSecondsMax the timeout of a long poll, which is a request with the {@code while}
 *     parameter
 * @param pollMillis the interval at which the server checks for changed messages
 * @param messagesMax the maximum number of changed messages that one such check reads for {@code
 *     /v1/events}; clients are told only the number of further changed messages
 */
public record EventLimits(
    int streamsMax,
    int streamSecondsMax,
    int quietSecondsMax,
    int pollSecondsMax,
    int pollMillis,
    int messagesMax) {
  /** Returns limits that suffice for a few hundred concurrent users. */
  public static EventLimits defaults() {
    return new EventLimits(512, 300, 15, 25, 250, 100);
  }

  public EventLimits {
    if (streamsMax <= 0 || pollMillis <= 0 || messagesMax <= 0 || pollSecondsMax <= 0) {
      throw new IllegalArgumentException(
          "streamsMax, pollMillis, messagesMax and pollSecondsMax must be positive");
    }
    if (quietSecondsMax >= streamSecondsMax) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "quietSecondsMax %d >= streamSecondsMax %d: streams would end before their first"
                  + " keep-alive",
              quietSecondsMax,
              streamSecondsMax));
    }
  }
}
