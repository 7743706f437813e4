package dev.mallard.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.ApiServer;
import dev.mallard.node.api.FakeGuide;
import dev.mallard.node.api.FakeNodeView;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** Tests how commands read halted streams from a node's real REST server. */
final class HaltReportsTest {
  private static final ChainFile FIRST = FakeGuide.chain(new RsmId(1));
  private static final ChainFile SECOND = FakeGuide.chain(new RsmId(2));
  private static final StreamId OUT = new StreamId(FIRST.id(), SECOND.id());
  private static final String REORG = "finalized block 9 was replaced";

  private final FakeNodeView view = new FakeNodeView();

  @SuppressWarnings("NullAway.Init")
  @TempDir
  private Path folder;

  enum Access {
    OPEN,
    PUBLIC,
    PRIVATE
  }

  private HaltReports read(Access access, String scheme, ChainFile first) throws IOException {
    Optional<Path> token =
        Optional.of(Files.writeString(folder.resolve("api.token"), "0123456789abcdef".repeat(2)))
            .filter(_ -> access != Access.OPEN);
    NodeConfig.Api api =
        new NodeConfig.Api("127.0.0.1", 0, token, access == Access.PUBLIC, List.of(), List.of());
    try (ApiServer server = new ApiServer(api, view, () -> "", new FakeGuide())) {
      NodeUrlOptions options = new NodeUrlOptions();
      new CommandLine(options).parseArgs("--node", scheme + "://127.0.0.1:" + server.start());
      return HaltReports.read(options, folder, first, SECOND);
    }
  }

  private static void assertOnlyFails(HaltReports reports, String why) {
    assertEquals(List.of(), reports.faults());
    assertEquals(List.of(), reports.sources());
    assertEquals(1, reports.failures().size());
    assertTrue(reports.failures().getFirst().contains(why), reports.failures().getFirst());
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN", "PUBLIC"})
  void aReorgIsReportedWithoutTheApiToken(Access access) throws IOException {
    assertEquals(List.of(), read(access, "http", FIRST).faults());
    assertEquals(List.of(), read(access, "http", FIRST).findings());

    view.haltForReorg("any wording");
    HaltReports reports = read(access, "http", FIRST);
    assertEquals(List.of(OUT), reports.reorgs().stream().map(StreamFault::stream).toList());
    assertEquals(List.of(OUT), reports.sources());
    assertEquals(List.of(Severity.ERROR), severities(reports));
  }

  @Test
  void theReasonForAMissingStatusIsNamed() throws IOException {
    assertOnlyFails(read(Access.PRIVATE, "http", FIRST), "(status 401)");
    assertOnlyFails(read(Access.PUBLIC, "https", FIRST), "TLS");
    view.becomeUnhealthy();
    assertOnlyFails(read(Access.PUBLIC, "http", FIRST), "unhealthy");
  }

  @Test
  void aHaltsReasonCannotStartALine() throws IOException {
    view.haltForReorg("x\nVerdict: fine");
    String text = read(Access.OPEN, "http", FIRST).reorgs().getFirst().text();
    assertTrue(text.endsWith("x?Verdict: fine"), text);
  }

  @Test
  void otherHaltsAreWarnings() throws IOException {
    view.halt("the disk is full", REORG);
    HaltReports reports = read(Access.OPEN, "http", FIRST);
    assertEquals(List.of(), reports.reorgs());
    assertEquals(List.of(Severity.WARNING, Severity.WARNING), severities(reports));
  }

  private static List<Severity> severities(HaltReports reports) {
    return reports.findings().stream().map(Finding::severity).toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN", "PUBLIC"})
  void aNodeOfAnotherBridgeIsIgnored(Access access) throws IOException {
    BridgeAddress other = BridgeAddress.fromHex("0x" + "7".repeat(40));
    ChainFile successor =
        new ChainFile(FIRST.id(), FIRST.rpc(), other, other, other, other, 1, List.of());
    view.haltForReorg("any wording");
    assertOnlyFails(read(access, "http", successor), "is ignored");
  }
}
