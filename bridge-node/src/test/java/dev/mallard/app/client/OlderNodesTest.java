package dev.mallard.app.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.api.json.Json;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The texts are those of releases 0.1.0 to 0.3.0, and must not follow a rewording. */
final class OlderNodesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          starting | | start | starting
          start-no-epoch | | start | StakeRegistry 0x12 of chain 1 has no epoch yet
          start-no-epoch | | start | chain 1: the StakeRegistry has no validators yet: activate its
          start-not-deployed | | start | rpc: no contract at 0x12 in the finalized block 0: check
          start-failed | | start | rpc: no contract at 0x12 in the newest block: check
          start-failed | | start | its ledger names no validators yet: beside etcd start the node
          chain | | chain | no block seen yet
          remote-not-served | 2 | chain 2 | not served yet: connection refused
          remote-not-served | | chain 99999999999999999999 | not served yet: connection refused
          peers | 2 | peers 2 | connected stake 40 of 100, needed 67
          peers | 2 | peers 2 | connected stake 40 %
          governance | 1 | governance 1 | nothing is pending
          price | | price 1-2 | any
          fees | | fees 2-1 | any
          '' | | store | writes are durable
          """)
  void aCheckWithoutACodeIsRecognizedByItsText(
      String code, Long chain, String component, String detail) {
    Health check =
        OlderNodes.withCode(
            Json.read(object().put("component", component).put("detail", detail), Health.class)
                .orElseThrow());
    assertEquals(code, check.code());
    assertEquals(Optional.ofNullable(chain), check.chain());
  }

  @Test
  void aCodeIsNeverReplaced() {
    Health check = HealthCode.SERVICE.named("start").failing("starting", "wait");
    assertEquals(check, OlderNodes.withCode(check));
  }

  @Test
  void theTextOfAHaltCountsOnlyWithoutACode() {
    ObjectNode reorg = object().put("halted", "finalized block 9 was replaced by 9");
    ObjectNode other = object().put("halted", "the disk is full");
    assertTrue(OlderNodes.isReorg(reorg));
    assertFalse(OlderNodes.isReorg(other));
    assertFalse(OlderNodes.isReorg(reorg.put("haltCode", "error")));
    assertTrue(OlderNodes.isReorg(other.put("haltCode", "reorg")));
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  @Test
  void commandsDeriveTheSameStatusAsTheClients() {
    JsonMapper.shared()
        .readTree(Path.of("src/test/resources/client-cases.json"))
        .get("older")
        .forEachEntry((name, test) ->
            assertEquals(
                test.get("status").asString(),
                OlderNodes.status(test.get("message")).word(),
                name));
  }
}
