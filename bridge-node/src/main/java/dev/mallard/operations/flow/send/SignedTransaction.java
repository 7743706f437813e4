package dev.mallard.operations.flow.send;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A signed transaction or group, as it is stored. An exported one has no signature.
 *
 * @param slot the nonce, or on a chain without nonces the last round in which it is valid
 * @param ids the ids of all its versions, oldest first; at most one of them executes
 * @param reference what {@code transfer --follow} accepts for it; empty if that is not known yet
 * @param content what its family needs to send it again
 */
public record SignedTransaction(
    long slot, List<String> ids, String reference, Map<String, String> content) {
  public SignedTransaction {
    ids = List.copyOf(ids);
    content = Map.copyOf(content);
  }

  /** Returns this transaction with one more part of its content. */
  public SignedTransaction with(String name, String value) {
    Map<String, String> more = new HashMap<>(content);
    more.put(name, value);
    return new SignedTransaction(slot, ids, reference, more);
  }

  /** Returns a part of the content, which must exist. */
  public String get(String name) {
    return Objects.requireNonNull(content.get(name), name);
  }
}
