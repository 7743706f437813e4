package dev.mallard.operations.flow.send;

import dev.mallard.chain.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The transactions of one run of a command, and of the runs that repeat its key.
 *
 * @param key the user's idempotency key, or a random one
 * @param request a digest of the command and its arguments
 * @param startedMillis when the first run began, or when a repeat without a key last took over
 */
record RunRecord(
    String key, String request, long startedMillis, List<TransactionRecord> transactions) {
  private static final String HEADER = "mallard-transactions 1 ";
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

  RunRecord {
    transactions = List.copyOf(transactions);
  }

  static String randomKey() {
    return "run-" + Bytes.random(8).toUnprefixedHexString();
  }

  boolean hasRandomKey() {
    return key.matches("run-[0-9a-f]{16}");
  }

  /**
   * Returns whether this run had no idempotency key, and has sent only preparatory steps such as an
   * ERC-20 approval, but not its payment.
   */
  boolean isOnlyPreparing() {
    return hasRandomKey() && !has(one -> !one.label().isEmpty());
  }

  RunRecord with(List<TransactionRecord> changed) {
    return new RunRecord(key, request, startedMillis, changed);
  }

  boolean has(Predicate<TransactionRecord> condition) {
    return transactions.stream().anyMatch(condition);
  }

  /** Returns whether a transaction of this run has executed in the place of the given one. */
  boolean hasExecutedAtNonceOf(TransactionRecord open) {
    return open.sender().hasNonces()
        && has(one ->
            one.status() == TransactionRecord.Status.EXECUTED
                && one.sender().equals(open.sender())
                && one.signed().slot() == open.signed().slot());
  }

  /** Returns a line with the format's version and a checksum, and a line of JSON. */
  String encode() {
    String body = JSON.writeValueAsString(this) + "\n";
    return HEADER + digest(body) + "\n" + body;
  }

  static RunRecord decode(String text) throws IOException {
    String body = text.substring(text.indexOf('\n') + 1);
    if (!text.startsWith(HEADER + digest(body) + "\n")) {
      throw new IOException("it is damaged, or a newer release wrote it");
    }
    try {
      return JSON.readValue(body, RunRecord.class);
    } catch (JacksonException malformed) {
      throw new IOException("it is malformed", malformed);
    }
  }

  static String digest(String text) {
    return HexFormat.of()
        .formatHex(Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
