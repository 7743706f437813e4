package dev.mallard.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.guide.QuoteCode;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Tests which findings of a fee quote stop a command, and which the user can override with {@code
 * --accept}.
 */
final class AcceptOptionTest {
  @ParameterizedTest
  @CsvSource({
    "WARNING, paused, true",
    "RISK, paused, false",
    "RISK, escrow-short, true",
    "ERROR, escrow-short, false"
  })
  void onlyARiskCanBeAcceptedAndOnlyByItsCode(Severity severity, String accepted, boolean goesOn) {
    AcceptOption option = CommandLine.populateCommand(new AcceptOption(), "--accept", accepted);
    Finding found = QuoteCode.ESCROW_SHORT.finding(severity, "detail", "remedy");
    assertEquals(goesOn, option.risks(new PrintWriter(Writer.nullWriter())).review(List.of(found)));
  }
}
