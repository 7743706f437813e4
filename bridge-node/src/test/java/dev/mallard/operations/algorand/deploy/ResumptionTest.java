package dev.mallard.operations.algorand.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.CreatedApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.operations.algorand.client.LeasedGroup;
import dev.mallard.stake.RsmId;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which existing Algorand applications a repeated deployment reuses, and when its transaction
 * groups expire.
 */
final class ResumptionTest {
  private static final Address ADMIN = Address.ofApplication(1);
  private static final Address OTHER = Address.ofApplication(2);
  private static final AppSettings SETTINGS = DeploySettings.defaults(new RsmId(7), ADMIN);

  private final NavigableMap<Long, Application> apps = new TreeMap<>();
  private final CreatedApps created = new CreatedApps(apps, ADMIN, SETTINGS);

  /** Adds an application whose state matches the settings, except for the given values. */
  private long add(CompiledApp program, long version, Map<String, Object> changes) {
    Map<String, Object> state =
        new HashMap<>(
            Map.of(
                "chain",
                7L,
                "notice_seconds",
                SETTINGS.noticeSeconds(),
                "window_rounds",
                SETTINGS.windowRounds(),
                "admin",
                ADMIN.bytes(),
                "guardian",
                ADMIN.bytes(),
                "rules",
                rules(1_000_000)));
    state.putAll(changes);
    Map<Bytes, Long> numbers = new HashMap<>();
    Map<Bytes, Bytes> bytes = new HashMap<>();
    state.forEach((name, value) -> {
      Bytes key = Bytes.wrap(name.getBytes(StandardCharsets.UTF_8));
      if (value instanceof Long number) {
        numbers.put(key, number);
      } else {
        bytes.put(key, (Bytes) value);
      }
    });
    long id = 1_000L + apps.size();
    apps.put(
        id,
        new Application(
            ADMIN,
            program.programs().approval(),
            program.programs().clearState(),
            version,
            numbers,
            bytes));
    return id;
  }

  private static Bytes rules(long bondMin) {
    return Bytes.concatenate(
        LongStream.of(bondMin, 100, 21_600, 604_800, 2_592_000, 604_800, 604_800, 0)
            .mapToObj(Bytes::ofUnsignedLong)
            .toList());
  }

  @Test
  void onlyAnUnlinkedOutboxWithTheSameSettingsIsAdopted() {
    long linked = add(CompiledApp.OUTBOX, 0, Map.of("inbox", 5L));
    add(CompiledApp.OUTBOX, 0, Map.of("chain", 8L));
    add(CompiledApp.OUTBOX, 0, Map.of("notice_seconds", 0L));
    add(CompiledApp.OUTBOX, 0, Map.of("guardian", OTHER.bytes()));
    add(CompiledApp.OUTBOX, 0, Map.of("admin", OTHER.bytes()));
    add(CompiledApp.OUTBOX, 1, Map.of());
    add(CompiledApp.INBOX, 0, Map.of("outbox", linked));
    assertEquals(List.of(), created.adopted());

    long matching = add(CompiledApp.OUTBOX, 0, Map.of());
    assertEquals(List.of(matching), created.adopted());
    assertEquals(List.of(linked), created.completed());
  }

  @Test
  void theInboxAndTheRegistryNeedTheSameSettingsToo() {
    long outbox = add(CompiledApp.OUTBOX, 0, Map.of());
    long otherRules = add(CompiledApp.REGISTRY, 0, Map.of("outbox", outbox, "rules", rules(1)));
    long otherWindow = add(CompiledApp.INBOX, 0, Map.of("outbox", outbox, "window_rounds", 1L));
    assertEquals(Optional.empty(), created.apps());

    long registry = add(CompiledApp.REGISTRY, 0, Map.of("outbox", outbox));
    long inbox = add(CompiledApp.INBOX, 0, Map.of("outbox", outbox));
    assertEquals(Optional.of(BridgeApps.of(outbox, inbox, registry)), created.apps());
    assertEquals(List.of(otherRules, otherWindow), created.unused());
  }

  @Test
  void anEarlierReleasesApplicationsAreListedButNotAdopted() {
    Generation old = Generation.V0_3_0;
    long linked = add(old.outbox(), 0, Map.of("inbox", 5L));
    long outbox = add(old.outbox(), 0, Map.of());
    long mixed = add(CompiledApp.TOKEN_BRIDGE, 0, Map.of("outbox", outbox));
    long tokenBridge = add(old.tokenBridge(), 0, Map.of("outbox", outbox));

    assertEquals(List.of(), created.adopted());
    assertEquals(List.of(linked), created.completed());
    assertEquals(List.of(outbox, mixed, tokenBridge), created.unused());
  }

  @ParameterizedTest
  @CsvSource({"0, 1000", "1, 1000", "999, 1000", "1000, 2000"})
  void groupsThatCanBePendingTogetherExpireTogether(long round, long lastValid) {
    TransactionParams params =
        new TransactionParams("", Bytes32.ZERO, 1_000, 0, round, round + 1_000);
    assertEquals(lastValid, LeasedGroup.aligned(params).lastValid());
  }
}
