package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.Outcome;
import dev.mallard.node.api.route.NodeRoutes;
import dev.mallard.node.status.Overdue;
import dev.mallard.node.store.index.MessageStage;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.openapi.contract.OpenAPIContract;
import io.vertx.openapi.contract.Operation;
import io.vertx.openapi.validation.ResponseValidator;
import io.vertx.openapi.validation.ValidatableResponse;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Checks the server's responses against the OpenAPI document: every path, required field and type.
 */
final class OpenApiContractTest {
  private static final Map<String, String> EXAMPLES =
      Map.ofEntries(
          Map.entry("status", "/v1/status"),
          Map.entry("streams", "/v1/streams"),
          Map.entry("stream", "/v1/streams/1-2"),
          Map.entry("message", "/v1/messages/1-2-1"),
          Map.entry("messages", "/v1/messages?limit=2"),
          Map.entry("search", "/v1/messages/search?limit=2&account=" + FakeMessageIndex.ACCOUNT),
          Map.entry("details", "/v1/messages/1-2-1/details"),
          Map.entry("messageEvents", "/v1/messages/1-2-1/events"),
          Map.entry("events", "/v1/events"),
          Map.entry("deployment", "/v1/deployment"),
          Map.entry("escrow", "/v1/escrow"),
          Map.entry(
              "quote",
              "/v1/quote?from=1&to=2&amount=1&token=0x0000000000000000000000000000000000000000"),
          Map.entry("quoteGas", "/v1/gas?from=1&to=2&amount=1"),
          Map.entry("transfers", "/v1/transfers?limit=2&account=" + FakeMessageIndex.ACCOUNT),
          Map.entry("governance", "/v1/governance"),
          Map.entry("bundles", "/v1/bundles?stream=1-2&from=10"),
          Map.entry("peers", "/v1/peers"),
          Map.entry("live", "/health/live"),
          Map.entry("ready", "/health/ready"),
          Map.entry("metrics", "/metrics"),
          Map.entry("openapi", "/openapi.yaml"));

  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  @SuppressWarnings("NullAway.Init")
  private OpenAPIContract contract;

  @BeforeEach
  void start() throws Exception {
    rest = new RestFixture();
    rest.view().setOverdue(true);
    rest.view().addFaultyEndpoint();
    contract = RestFixture.awaitResult(OpenAPIContract.from(rest.vertx(), document()));
    for (int index = 1; index <= 3; index++) {
      rest.view()
          .index()
          .add(FakeNodeView.OUT, index, MessageStage.EXECUTED, Optional.of(Outcome.FAILED));
    }
  }

  /**
   * Loads the OpenAPI document. Media types that the validator library does not support are
   * replaced with JSON or plain text, because the library would reject the document.
   */
  private static JsonObject document() {
    return new JsonObject(
        new Yaml()
            .<Map<String, Object>>load(withSupportedMediaTypes(NodeRoutes.openApiDocument())));
  }

  private static String withSupportedMediaTypes(String text) {
    return text.replace("application/problem+json", "application/json")
        .replace("application/yaml", "text/plain")
        .replace("text/event-stream", "text/plain");
  }

  @AfterEach
  void stop() throws Exception {
    rest.close();
  }

  @Test
  void everyOperationOfTheDocumentHasAnExampleHere() {
    Set<String> documented =
        contract.operations().stream().map(Operation::getOperationId).collect(Collectors.toSet());
    assertEquals(EXAMPLES.keySet(), documented);
  }

  @Test
  void theManualsTablesListExactlyTheRoutesOfTheDocument() throws Exception {
    Pattern route = Pattern.compile("`(/[^`?]+)");
    Set<String> listed =
        Files.readAllLines(Path.of("../docs/integrate/REST.md"), StandardCharsets.UTF_8).stream()
            .filter(line -> line.startsWith("| `/"))
            .flatMap(row -> route.matcher(row.substring(0, row.indexOf('|', 1))).results())
            .map(match -> match.group(1))
            .collect(Collectors.toSet());
    assertEquals(document().getJsonObject("paths").fieldNames(), listed);
  }

  @Test
  void everyResponseMatchesItsSchema() throws Exception {
    for (Map.Entry<String, String> example : EXAMPLES.entrySet()) {
      boolean isEndless = example.getValue().endsWith("events");
      HttpResponse<String> response = rest.request(isEndless ? "HEAD" : "GET", example.getValue());
      assertEquals(200, response.statusCode(), example.getValue());
      checkSchema(example.getKey(), response);
    }
  }

  @Test
  void theDocumentListsEveryCauseAndEveryEndpointState() {
    for (Enum<?>[] values :
        List.<Enum<?>[]>of(Overdue.Cause.values(), EndpointStatus.State.values())) {
      String words = Arrays.toString(values).toLowerCase(Locale.ROOT);
      assertTrue(NodeRoutes.openApiDocument().contains("enum: " + words), words);
    }
  }

  @Test
  void everyProblemMatchesItsSchema() throws Exception {
    checkSchema("message", rest.get("/v1/messages/1-2-99"));
    checkSchema("messages", rest.get("/v1/messages?limit=0&nonsense=1"));
    checkSchema("stream", rest.get("/v1/streams/3-4"));
    rest.view().becomeUnhealthy();
    HttpResponse<String> notReady = rest.get("/health/ready");
    assertEquals(503, notReady.statusCode());
    checkSchema("ready", notReady);
  }

  @Test
  void theValidatorRejectsAResponseThatLacksAField() {
    ValidatableResponse empty =
        ValidatableResponse.create(200, Map.of(), Buffer.buffer("{}"), "application/json");
    ResponseValidator validator = ResponseValidator.create(rest.vertx(), contract);
    assertTrue(failed(validator, empty));
  }

  private static boolean failed(ResponseValidator validator, ValidatableResponse response) {
    try {
      RestFixture.awaitResult(validator.validate(response, "status"));
      return false;
    } catch (Exception refused) {
      return true;
    }
  }

  /**
   * Asserts that a response has a documented media type and, if it is JSON, matches its schema. The
   * validator supports only JSON; the schema of every other media type is a plain string.
   */
  private void checkSchema(String operation, HttpResponse<String> response) throws Exception {
    String type = response.headers().firstValue("Content-Type").orElseThrow();
    String bare =
        withSupportedMediaTypes(type.contains(";") ? type.substring(0, type.indexOf(';')) : type);
    var documented = contract.operation(operation).getResponse(response.statusCode());
    var expected =
        documented == null ? contract.operation(operation).getDefaultResponse() : documented;
    assertTrue(
        expected.getContent().containsKey(bare), operation + " answers undocumented " + bare);
    if (bare.endsWith("json")) {
      RestFixture.awaitResult(
          ResponseValidator.create(rest.vertx(), contract)
              .validate(
                  ValidatableResponse.create(
                      response.statusCode(), Map.of(), Buffer.buffer(response.body()), bare),
                  operation));
    } else {
      assertEquals(operation.endsWith("vents"), response.body().isBlank(), operation);
    }
  }
}
