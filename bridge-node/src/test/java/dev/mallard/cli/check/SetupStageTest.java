package dev.mallard.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.api.json.Json;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

final class SetupStageTest {
  private static final RsmId LOCAL = new RsmId(1);

  @ParameterizedTest
  @CsvSource({
    "true, starting, 0",
    "true, start-no-epoch, 0",
    "true, start-not-deployed, 0",
    "false, start-failed, 0",
    "true, peers, 3",
    "true, remote-not-served, 2",
    "false, remote-not-served, 3",
    "false, of-a-later-release, 0"
  })
  void theCodeDecidesWhateverTheWording(boolean isPending, String code, long chain) {
    ObjectNode check = failing("start", "starting").put("code", code).put("chain", chain);
    assertPending(isPending, check);
    assertEquals("health-" + code, SetupStage.COMPLETE.failingHealth(LOCAL, check).code());
  }

  @Test
  void aNodesTextCannotStartALine() {
    ObjectNode check = failing("a\nb", "c\nd").put("remedy", "e\nf");
    assertEquals(
        List.of("FAIL  node, a?b: c?d", "      -> e?f"),
        SetupStage.COMPLETE.failingHealth(LOCAL, check).lines());
  }

  @ParameterizedTest
  @CsvSource({
    "OK, ok, ''",
    "PENDING, pending, ''",
    "WARNING, warning, r",
    "INCOMPLETE, failure, r",
    "ERROR, failure, r"
  })
  void aFindingHasTheDocumentedJson(Severity severity, String result, String remedy) {
    Finding finding = new Finding(Finding.Code.RPC_HEAD, severity, "n", "d", remedy).titled("t");
    assertEquals(
        "{'code':'rpc-head','name':'n','result':'"
            + result
            + "','detail':'d'"
            + (remedy.isEmpty() ? "}" : ",'remedy':'r'}"),
        Json.writePretty(finding).replaceAll("\\s", "").replace('"', '\''));
  }

  private static ObjectNode failing(String component, String detail) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("component", component)
        .put("ok", false)
        .put("detail", detail);
  }

  private static void assertPending(boolean isPending, ObjectNode check) {
    SetupStage stage = new SetupStage(true, Set.of(LOCAL), Set.of(new RsmId(2)));
    assertEquals(
        isPending ? Severity.PENDING : Severity.ERROR,
        stage.failingHealth(LOCAL, check).severity());
    assertEquals(Severity.ERROR, SetupStage.COMPLETE.failingHealth(LOCAL, check).severity());
  }
}
