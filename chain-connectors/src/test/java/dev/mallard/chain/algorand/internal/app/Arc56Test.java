package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.algorand.internal.abi.AbiEvent;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.Hash32;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Compares the clients with the compiler's descriptions of the applications. */
class Arc56Test {
  /** Only the bridge's own applications call these. */
  private static final Set<String> INNER_METHODS =
      Set.of(
          "send_system",
          "request_receipt",
          "remote_outbox",
          "note_adoption",
          "receive_confirmation",
          "begin_epoch",
          "announce",
          "keep",
          "send_transfer",
          "note_table_end",
          "note_binding",
          "note_hold",
          "note_hold_end",
          "require_unpaused",
          "send_cancellation",
          "note_refused_transfer",
          "on_message",
          "on_receipt",
          "require_sent",
          "is_first_epoch",
          "table_end",
          "receive_receipt",
          "pay_validator",
          "end_notice",
          "receive_notice",
          "receive_disturbance",
          "note_pause");

  @Test
  void theClientsHaveExactlyTheMethodsThatAccountsMayCall() throws IllegalAccessException {
    assertEquals(
        Set.copyOf(methods("Inbox")), Set.copyOf(constants(InboxClient.class, AbiMethod.class)));
    // Only the Inbox's filler call is allowed in every group.
    assertEquals(
        Set.copyOf(withoutPad(methods("Outbox"))),
        Set.copyOf(constants(OutboxClient.class, AbiMethod.class)));
    assertEquals(
        Set.copyOf(withoutPad(methods("StakeRegistry"))),
        Set.copyOf(constants(RegistryClient.class, AbiMethod.class)));
  }

  @Test
  void theDecoderKnowsEveryEvent() throws IllegalAccessException {
    assertEquals(
        Set.copyOf(
            Stream.of("Outbox", "Inbox", "StakeRegistry")
                .flatMap(app -> description(app).path("events").valueStream())
                .map(Arc56Test::signature)
                .toList()),
        Set.copyOf(constants(EventDecoder.class, AbiEvent.class)));
  }

  @Test
  void theRecordsReadEachFieldOfTheirStructs() throws ReflectiveOperationException {
    assertLayout("Outbox", "Stream", StreamBox::decode);
    assertLayout("Inbox", "Source", SourceBox::decode);
    assertLayout(
        "Inbox", "Header", bytes -> EntryHeader.of(AbiTuple.of(EntryHeader.TYPE).decode(bytes)));
    assertLayout("StakeRegistry", "State", RegistryState::decode);
    assertLayout("StakeRegistry", "Rules", RegistryRules::decode);
    assertLayout("StakeRegistry", "Bond", Bond::decode);
  }

  @Test
  void theTokenClientKnowsEveryMethodEventAndBox() throws ReflectiveOperationException {
    List<String> known = constants(TokenClient.class, AbiMethod.class);

    assertEquals(Set.copyOf(withoutPad(methods("TokenBridge"))), Set.copyOf(known));
    assertEquals(
        Set.copyOf(
            description("TokenBridge")
                .path("events")
                .valueStream()
                .map(Arc56Test::signature)
                .toList()),
        Set.copyOf(constants(TokenEvent.class, AbiEvent.class)));
    assertLayout("TokenBridge", "Peer", PeerBox::decode);
    assertLayout("TokenBridge", "Token", TokenBox::decode);
    assertLayout("TokenBridge", "Route", RouteBox::decode);
    assertLayout("TokenBridge", "Record", TransferBox::decode);
  }

  @Test
  void theBoxesOfRelease030AreReadWithoutTheAddedFields() throws ReflectiveOperationException {
    assertLayout(
        released("Outbox"),
        "Stream",
        StreamBox::decode,
        Map.of("confirmedend", 0, "holdend", 0, "holdreportedat", 0));
    assertLayout(released("TokenBridge"), "Peer", PeerBox::decode, Map.of("holdend", 0));
    assertLayout(
        released("StakeRegistry"),
        "State",
        RegistryState::decode,
        Map.of("pendingfloor", 0, "pendingsince", 0));
    assertLayout(released("TokenBridge"), "Route", RouteBox::decode, Map.of("queued", "none"));
    for (int size : List.of(32, 44, 56)) {
      assertThrows(
          IllegalArgumentException.class, () -> RouteBox.decode(Bytes.repeat((byte) 1, size)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Outbox", "Inbox", "StakeRegistry", "TokenBridge"})
  void releasedMethodsEventsAndFieldsStay(String app) {
    JsonNode before = released(app);
    JsonNode now = description(app);
    for (String kind : List.of("methods", "events")) {
      Function<JsonNode, List<String>> signatures =
          description ->
              description
                  .path(kind)
                  .valueStream()
                  .map(member -> signature(member) + member.at("/returns/type").asString(""))
                  .toList();
      assertTrue(signatures.apply(now).containsAll(signatures.apply(before)), kind);
    }
    before
        .path("structs")
        .forEachEntry((name, fields) ->
            assertEquals(
                fields.valueStream().toList(),
                now.path("structs").path(name).valueStream().limit(fields.size()).toList(),
                name));
  }

  @Test
  void aFailureIsExplainedByTheInnermostCheckOfItsGeneration() {
    assertExplained(Generation.CURRENT, description("Outbox"));
    assertExplained(Generation.V0_3_0, released("Outbox"));
  }

  private static void assertExplained(Generation generation, JsonNode description) {
    Programs outbox = generation.outbox().programs();
    Application deployed =
        new Application(
            Address.ZERO, outbox.approval(), outbox.clearState(), 0, Map.of(), Map.of());
    assertEquals(Optional.of(generation), Generation.of(deployed));
    LongFunction<Optional<CompiledApp>> programs =
        BridgeApps.of(1001, 1002, 1003).programs(deployed);
    int pc = pcOf(description, "the notice has not passed");
    String inner =
        "logic eval error: inner tx 0 failed: logic eval error: assert failed pc="
            + pc
            + ". Details: app=1001, pc="
            + pc
            + ". Details: app=1002, pc=77";
    String budget = "logic eval error: dynamic cost budget exceeded. Details: app=1001, pc=" + pc;
    String recipient = inner.replace("app=1001", "app=2000");

    assertEquals("Outbox: the notice has not passed", BridgeApps.explain(inner, programs));
    assertEquals(budget, BridgeApps.explain(budget, programs));
    assertEquals(recipient, BridgeApps.explain(recipient, programs));
    assertEquals("overspend", BridgeApps.explain("overspend", programs));
  }

  private static void assertLayout(String app, String struct, Function<Bytes, Record> decode)
      throws ReflectiveOperationException {
    assertLayout(description(app), struct, decode, Map.of());
  }

  /**
   * Encodes the struct with a different value in each field, and finds each under its name.
   *
   * @param absent the values of the record's fields that the struct lacks
   */
  private static void assertLayout(
      JsonNode description,
      String struct,
      Function<Bytes, Record> decode,
      Map<String, Object> absent)
      throws ReflectiveOperationException {
    JsonNode structs = description.path("structs");
    Map<String, Object> values = new LinkedHashMap<>();
    Record decoded =
        decode.apply(
            AbiTuple.of(fill(structs, struct, values)).encode(List.copyOf(values.values())));
    Map<String, Object> read = new HashMap<>();
    flatten(decoded, read);
    if (decoded instanceof Bond) {
      int length = ((Number) Objects.requireNonNull(values.remove("endpointlength"))).intValue();
      values.computeIfPresent(
          "endpoint",
          (name, bytes) ->
              new String(((Bytes) bytes).toArray(), 0, length, StandardCharsets.UTF_8));
    }
    values.putAll(absent);
    assertEquals(values.keySet(), read.keySet());
    values.forEach(
        (name, value) -> assertEquals(value.toString(), String.valueOf(read.get(name)), name));
  }

  /** Returns the struct's type. A nested struct of numbers is encoded as its fields are. */
  private static String fill(JsonNode structs, String struct, Map<String, Object> values) {
    List<String> types = new ArrayList<>();
    for (JsonNode field : structs.path(struct)) {
      String type = field.path("type").asString();
      if (structs.has(type)) {
        types.add(fill(structs, type, values).replaceAll("[()]", ""));
      } else {
        types.add(type);
        values.put(field.path("name").asString().replace("_", ""), sample(type, values.size() + 1));
      }
    }
    return "(" + String.join(",", types) + ")";
  }

  private static Object sample(String type, int number) {
    if (type.startsWith("byte[")) {
      return Bytes.repeat((byte) number, Integer.parseInt(type.replaceAll("\\D", "")));
    }
    return switch (type) {
      case "bool" -> number % 2 == 0;
      case "address" -> Address.ofApplication(number);
      default -> number;
    };
  }

  private static void flatten(Record value, Map<String, Object> fields)
      throws ReflectiveOperationException {
    for (RecordComponent component : value.getClass().getRecordComponents()) {
      Object field = component.getAccessor().invoke(value);
      if (field instanceof BundleLimits limits) {
        flatten(limits, fields);
      } else {
        fields.put(
            component.getName().toLowerCase(Locale.ROOT),
            switch (field) {
              case Hash32 hash -> Bytes.wrap(hash.toBytes());
              case TransferBox.State state ->
                  List.of(TransferBox.State.values()).indexOf(state) + 1;
              case Optional<?> optional -> optional.map(String::valueOf).orElse("none");
              default -> field;
            });
      }
    }
  }

  private static List<String> constants(Class<?> owner, Class<?> type)
      throws IllegalAccessException {
    List<String> signatures = new ArrayList<>();
    for (Field field : owner.getDeclaredFields()) {
      if (field.getType() == type) {
        field.setAccessible(true);
        signatures.add(field.get(null).toString());
      }
    }
    return signatures;
  }

  private static List<String> methods(String app) {
    return description(app)
        .path("methods")
        .valueStream()
        .filter(method -> !INNER_METHODS.contains(method.path("name").asString()))
        .map(method -> signature(method) + method.at("/returns/type").asString())
        // The Outbox's is an inner method, but the TokenBridge's of the same name is not.
        .filter(method -> !method.equals("release(uint64,byte[32])void"))
        .toList();
  }

  private static List<String> withoutPad(List<String> methods) {
    return methods.stream().filter(method -> !method.startsWith("pad(")).toList();
  }

  private static String signature(JsonNode member) {
    return member
        .path("args")
        .valueStream()
        .map(argument -> argument.path("type").asString())
        .collect(Collectors.joining(",", member.path("name").asString() + "(", ")"));
  }

  private static int pcOf(JsonNode description, String message) {
    return description
        .at("/sourceInfo/approval/sourceInfo")
        .valueStream()
        .filter(error -> error.path("errorMessage").asString().equals(message))
        .findFirst()
        .orElseThrow()
        .at("/pc/0")
        .asInt();
  }

  private static JsonNode released(String app) {
    return CompiledApp.resource("algorand-0.3.0", app + ".arc56.json");
  }

  private static JsonNode description(String app) {
    return CompiledApp.resource(app + ".arc56.json");
  }
}
