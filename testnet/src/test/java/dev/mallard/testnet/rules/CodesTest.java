package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.status.HealthCode;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.QuoteCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the codes on which scripts depend. Add new codes here, and never change a released one. */
final class CodesTest {
  @Test
  void healthCodesAreStableAndDocumented() throws IOException {
    assertCodes(
        """
        starting start-not-deployed start-no-epoch start-failed store chain chain-unseen
        chain-restored remote-not-served rpc clock balance transactions signer follower
        submitter peers remote-inbox net-protection trusting-period stream stream-waiting
        stream-cannot-deliver stream-halted stream-restored forgery forgery-restored history
        events overdue governance price fees connector service stream-no-quorum
        remote-missing settings
        payouts price-vote routes arrival-gas
        """,
        Stream.of(HealthCode.values()).map(HealthCode::id),
        "Health checks");
  }

  @Test
  void findingCodesAreStableAndDocumented() throws IOException {
    assertCodes(
        """
        rpc-response rpc-chain-id rpc-probe rpc-head rpc-finality connector contract-address
        contracts-version deployment deployment-unfinished known-weakness shortened-delay
        stake-module council connect-unfinished not-compared same-chain remote-address
        digest-version trusted-set trusting-period accumulator source-rules free-messages
        chain-setting bridge-key registry membership balance inbox peer node remote-missing
        routes price-feed arrival-gas
        """,
        Stream.of(Finding.Code.values()).map(Finding.Code::id),
        "Configuration checks");
  }

  @Test
  void quoteCodesAreThoseOfTheRestSchema() throws IOException {
    Path openApi =
        SpecMapTest.ROOT.resolve("bridge-node/src/main/resources/dev/mallard/api/openapi.yaml");
    Stream<String> documented =
        Files.readAllLines(openApi).stream()
            .dropWhile(line -> !line.equals("    Warning:"))
            .map(String::strip)
            .dropWhile(line -> !line.startsWith("- "))
            .takeWhile(line -> line.startsWith("- "))
            .map(line -> line.substring(2));
    // The REST API's list lacks gas-unavailable, because only `mallard transfer` reports that code.
    assertEquals(
        Stream.concat(documented, Stream.of("gas-unavailable")).sorted().toList(),
        Stream.of(QuoteCode.values()).map(QuoteCode::id).sorted().toList());
  }

  private static void assertCodes(String pinned, Stream<String> actual, String heading)
      throws IOException {
    List<String> expected = Stream.of(pinned.strip().split("\\s+")).sorted().toList();
    assertEquals(expected, actual.sorted().toList());
    List<String> documented =
        Files.readAllLines(SpecMapTest.ROOT.resolve("docs/reference/CODES.md")).stream()
            .dropWhile(line -> !line.equals("## " + heading))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("| `"))
            .map(line -> line.split("`", -1)[1])
            .sorted()
            .toList();
    assertEquals(expected, documented, "docs/reference/CODES.md");
  }
}
