package dev.mallard.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.route.NodeRoutes;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class WatchRoutesTest {
  private final JsonNode document =
      JsonMapper.shared()
          .valueToTree(new Yaml().load(NodeRoutes.readDocument(WatchRoutes.OPENAPI)));

  @Test
  void theDocumentThatErrorsNameIsServedAndListsEveryPath(@TempDir Path folder) throws IOException {
    Set<String> expected = new HashSet<>(document.path("paths").propertyNames());
    expected.addAll(List.of("/", "/openapi.yaml"));
    try (WatchStore store = WatchStore.open(folder, Set.of())) {
      Alerts alerts = new Alerts(store, () -> Instant.EPOCH, /* hasWebhook= */ false);
      assertEquals(
          expected,
          new WatchRoutes(List.of(), alerts, Optional::empty)
              .operations().stream().map(Operation::path).collect(Collectors.toSet()));
    }
  }

  @Test
  void theSchemasHaveTheFieldsOfTheStatus() {
    assertFields("Status", WatchRoutes.Status.class);
    assertFields("Stream", StreamWatch.Status.class);
    assertFields("Alert", Alert.class);
  }

  private void assertFields(String schema, Class<?> type) {
    assertEquals(
        Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList(),
        List.copyOf(document.at("/components/schemas/" + schema + "/properties").propertyNames()));
  }
}
