package dev.mallard.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.Outcome;
import dev.mallard.node.store.index.MessageStage;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessageVerdictTest {
  /**
   * The columns are a message's stages, outcome, payout delay and flags, the chain whose facts the
   * node lacks, and the expected result. That is the status, followed by "final" or by the reason
   * why something is unknown, if either applies.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          QUACKED          | -        | NONE      | -                          | -    | pending
          QUACKED          | -        | NONE      | -                          | dest | unknown remote
          HELD             | -        | NONE      | EXPECTS_RECEIPT            | src  | pending
          EXECUTED RECEIPT | FAILED   | NONE      | ROUTE                      | -    | failed
          EXECUTED RECEIPT | EXPIRED  | NONE      | ROUTE                      | -    | expired
          EXECUTED RECEIPT | EXECUTED | CANCELLED | ROUTE                      | -    | cancelled
          EXECUTED RECEIPT | EXECUTED | CANCELLED | ROUTE REFUND_DELAYED       | -    | cancelled
          EXECUTED RECEIPT | EXECUTED | CANCELLED | ROUTE REFUND_PAID          | -    | cancelled final
          EXECUTED RECEIPT | EXECUTED | RELEASED  | ROUTE                      | -    | delivered final
          EXECUTED         | EXECUTED | NONE      | -                          | dest | delivered final
          EXECUTED         | EXECUTED | NONE      | EXPECTS_RECEIPT            | -    | delivered
          EXECUTED         | EXECUTED | NONE      | EXPECTS_RECEIPT            | src  | delivered remote
          RECEIPT          | EXECUTED | NONE      | -                          | -    | delivered
          RECEIPT          | EXECUTED | NONE      | -                          | dest | delivered final
          RECEIPT          | EXECUTED | NONE      | TRANSFER                   | -    | unknown not-read
          RECEIPT          | EXECUTED | NONE      | TRANSFER                   | dest | unknown remote
          EXECUTED RECEIPT | EXECUTED | NONE      | EXPECTS_RECEIPT            | -    | delivered final
          EXECUTED RECEIPT | EXECUTED | NONE      | RESPONSE_FAILED            | -    | delivered
          EXECUTED RECEIPT | EXECUTED | OPEN      | TRANSFER                   | src  | payout-delayed
          EXECUTED RECEIPT | EXECUTED | OPEN      | TRANSFER                   | dest | unknown remote
          EXECUTED RECEIPT | EXECUTED | RELEASED  | TRANSFER                   | dest | delivered final
          EXECUTED RECEIPT | EXECUTED | CANCELLED | TRANSFER                   | dest | cancelled final
          EXECUTED         | EXPIRED  | NONE      | KEPT                       | dest | expired final
          EXECUTED         | FAILED   | NONE      | -                          | dest | failed final
          EXECUTED         | FAILED   | NONE      | KEPT                       | -    | failed
          EXECUTED         | FAILED   | NONE      | KEPT                       | dest | unknown remote
          RECEIPT          | FAILED   | NONE      | KEPT                       | -    | unknown not-read
          EXECUTED         | FAILED   | NONE      | TRANSFER EXPECTS_RECEIPT   | -    | refund-pending
          EXECUTED         | FAILED   | NONE      | TRANSFER EXPECTS_RECEIPT   | src  | unknown remote
          EXECUTED RECEIPT | EXPIRED  | NONE      | TRANSFER                   | src  | refunded final
          EXECUTED RECEIPT | FAILED   | NONE      | TRANSFER RESPONSE_UNSEEN   | src  | unknown remote
          EXECUTED RECEIPT | FAILED   | NONE      | TRANSFER RESPONSE_FAILED   | -    | refund-needs-retry
          EXECUTED RECEIPT | FAILED   | NONE      | TRANSFER RESPONSE_FAILED   | src  | unknown remote
          EXECUTED RECEIPT | FAILED   | OPEN      | TRANSFER                   | -    | refund-delayed
          EXECUTED RECEIPT | FAILED   | OPEN      | TRANSFER                   | src  | unknown remote
          EXECUTED RECEIPT | FAILED   | RELEASED  | TRANSFER                   | src  | refunded final
          EXECUTED RECEIPT | FAILED   | NONE      | TRANSFER REPORTED_BY_CLAIM | -    | failed final
          """)
  void factsAndGapsDecideTheStatus(
      String stages,
      String outcome,
      MessageFacts.Delay delay,
      String flags,
      String gap,
      String expected) {
    Optional<Unknown> silent = Optional.of(Unknown.REMOTE_SILENT);
    MessageVerdict verdict =
        new MessageVerdict(
            new MessageFacts(
                parse(stages, MessageStage::valueOf),
                parse(outcome, Outcome::valueOf).stream().findAny(),
                delay,
                parse(flags, MessageFacts.Flag::valueOf)),
            new MessageGaps(
                silent.filter(_ -> gap.equals("src")), silent.filter(_ -> gap.equals("dest"))));
    assertEquals(
        expected,
        verdict.status().word()
            + (verdict.isFinal() ? " final" : "")
            + verdict.unknown().map(why -> " " + why.reason()).orElse(""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXECUTED | CANCELLED | -                             | false | cancelled
          EXECUTED | CANCELLED | REFUND_DELAYED                | false | cancelled delayed
          EXECUTED | CANCELLED | REFUND_DELAYED                | true  | cancelled
          EXECUTED | CANCELLED | REFUND_PAID                   | true  | cancelled refunded
          FAILED   | CANCELLED | REFUND_PAID                   | false | cancelled refunded
          FAILED   | NONE      | REFUND_PAID REPORTED_BY_CLAIM | false | failed refunded
          FAILED   | NONE      | REFUND_PAID                   | false | refunded
          """)
  void aClaimLeavesTheFinalStatus(
      Outcome outcome, MessageFacts.Delay delay, String flags, boolean hasGap, String expected) {
    MessageVerdict verdict =
        new MessageVerdict(
            new MessageFacts(
                Set.of(MessageStage.EXECUTED, MessageStage.RECEIPT),
                Optional.of(outcome),
                delay,
                parse("TRANSFER " + flags, MessageFacts.Flag::valueOf)),
            new MessageGaps(
                Optional.of(Unknown.REMOTE_SILENT).filter(_ -> hasGap), Optional.empty()));
    assertEquals(
        expected,
        verdict.status().word() + verdict.claim().map(claim -> " " + claim.word()).orElse(""));
    assertEquals(true, verdict.isFinal());
  }

  private static <T> Set<T> parse(String words, Function<String, T> constant) {
    return Arrays.stream(words.split(" ", -1))
        .filter(word -> !word.equals("-"))
        .map(constant)
        .collect(Collectors.toSet());
  }
}
