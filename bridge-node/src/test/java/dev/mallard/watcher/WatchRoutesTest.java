package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.route.NodeRoutes;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class WatchRoutesTest extends WatchTestBase {
  private final JsonNode document =
      JsonMapper.shared()
          .valueToTree(new Yaml().load(NodeRoutes.readDocument(WatchRoutes.OPENAPI)));

  @Test
  void theDocumentThatErrorsNameIsServedAndListsEveryPath() {
    Set<String> expected = new HashSet<>(document.path("paths").propertyNames());
    expected.addAll(List.of("/", "/openapi.yaml"));

    assertEquals(
        expected, routes().operations().stream().map(Operation::path).collect(Collectors.toSet()));
  }

  @Test
  void theSchemasHaveTheFieldsOfTheStatus() {
    assertFields("Status", WatchRoutes.Status.class);
    assertFields("Stream", StreamWatch.Status.class);
    assertFields("Route", RouteWatch.Status.class);
    assertFields("Alert", Alert.Json.class);
  }

  private void assertFields(String schema, Class<?> type) {
    assertEquals(
        Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList(),
        List.copyOf(document.at("/components/schemas/" + schema + "/properties").propertyNames()));
  }
}
