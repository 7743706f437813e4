package dev.mallard.chain;

import dev.mallard.stake.StreamId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a message, written {@code SOURCE-DESTINATION-INDEX}, as in {@code 31337-31338-7}.
 *
 * @param index the message's position in its stream, starting at 1
 */
public record MessageId(StreamId stream, long index) {
  private static final Pattern TEXT =
      Pattern.compile("([0-9]{1,19}-[0-9]{1,19})-([1-9][0-9]{0,18})");

  /**
   * Parses a message id. Returns empty if the text does not have the form of an id, and throws
   * {@code IllegalArgumentException} if it has that form but its numbers are invalid.
   */
  public static Optional<MessageId> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    return matcher.matches()
        ? Optional.of(
            new MessageId(StreamId.parse(matcher.group(1)), Long.parseLong(matcher.group(2))))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return stream + "-" + index;
  }
}
