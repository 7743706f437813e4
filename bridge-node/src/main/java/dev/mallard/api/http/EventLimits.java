package dev.mallard.api.http;

import java.util.Locale;

/**
 * What those may use who wait for changes of messages ([G-4]).
 *
 * @param streamsMax event streams at once; one more ends the oldest of whoever has many, see {@link
 *     ConnectionMemoryBudget}
 * @param streamSecondsMax a stream ends then; browsers come back by themselves
 * @param quietSecondsMax nothing has changed for so long: a comment shows that the stream is alive
 * @param pollSecondsMax who waits with {@code while} is answered then at the latest
 * @param pollMillis between two looks at what has changed
 * @param messagesMax read for one look; streams are told how many are left out
 */
public record EventLimits(
    int streamsMax,
    int streamSecondsMax,
    int quietSecondsMax,
    int pollSecondsMax,
    int pollMillis,
    int messagesMax) {
  /** Good for some hundred people who look at once. */
  public static EventLimits defaults() {
    return new EventLimits(512, 300, 15, 25, 250, 100);
  }

  public EventLimits {
    if (streamsMax <= 0 || pollMillis <= 0 || messagesMax <= 0 || pollSecondsMax <= 0) {
      throw new IllegalArgumentException("a limit of 0 lets nobody wait");
    }
    if (quietSecondsMax >= streamSecondsMax) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "quietSecondsMax %d >= streamSecondsMax %d: streams would end in silence",
              quietSecondsMax,
              streamSecondsMax));
    }
  }
}
