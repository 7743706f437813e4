package dev.mallard.operations.family.model.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.model.Plan;
import java.io.IOException;
import java.util.Optional;

/**
 * A new attempt to execute a failed entry that an Inbox has stored.
 *
 * @param name the entry, as in "message 1-2-7"
 * @param obstacle why the plan would fail now
 */
public record Retry(String name, Optional<String> obstacle, Plan plan) {
  /** Returns the phrase by which texts refer to a message's response, with the IDs of both. */
  public static String responseName(MessageId message, MessageId response) {
    return "the response to " + message + " (message " + response + ")";
  }

  public Plan orThrow() throws IOException {
    if (obstacle.isPresent()) {
      throw new IOException(name + " cannot be retried now: " + obstacle.get());
    }
    return plan;
  }
}
