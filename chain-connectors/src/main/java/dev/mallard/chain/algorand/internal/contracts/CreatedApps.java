package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.transactions.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the parts of an interrupted deployment among the applications that its administrator has
 * created. An application is reused only if it has this release's programs and exactly the wanted
 * settings.
 */
public record CreatedApps(
    NavigableMap<Long, Application> created, Address admin, AppSettings settings) {
  /** Returns whether an Outbox names the other applications, which completes a deployment. */
  static boolean isLinked(Application outbox) {
    return outbox.uint64("inbox").orElse(0L) != 0;
  }

  /**
   * Returns the oldest Outbox that has the wanted settings, and does not name the other
   * applications yet.
   */
  public Optional<Long> outbox() {
    return find(
            CompiledApp.OUTBOX,
            app ->
                !isLinked(app)
                    && has(app, "chain", settings.chain().value())
                    && has(app, "notice_seconds", settings.noticeSeconds())
                    && has(app, "admin", admin)
                    && has(app, "guardian", settings.guardian()))
        .findFirst();
  }

  public Optional<Long> registry() {
    return ofOutbox(
        CompiledApp.REGISTRY,
        app -> app.bytes("rules").map(RegistryRules::decode).equals(Optional.of(settings.rules())));
  }

  public Optional<Long> inbox() {
    return ofOutbox(CompiledApp.INBOX, app -> has(app, "window_rounds", settings.windowRounds()));
  }

  public Optional<Long> tokenBridge() {
    return outbox().flatMap(this::tokenBridgeOf);
  }

  public Optional<Long> tokenBridgeOf(long outbox) {
    return find(CompiledApp.TOKEN_BRIDGE, app -> has(app, "outbox", outbox)).findFirst();
  }

  /** Returns the applications that a chain file names, if all of them exist. */
  public Optional<BridgeApps> apps() {
    return inbox()
        .flatMap(inbox ->
            registry().map(registry -> BridgeApps.of(outbox().orElseThrow(), inbox, registry)));
  }

  public List<Long> adopted() {
    return Stream.of(outbox(), registry(), inbox(), tokenBridge())
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the Outboxes of complete deployments that have the same chain id. */
  public List<Long> completed() {
    return findOfAnyRelease(
            Generation::outbox, app -> isLinked(app) && has(app, "chain", settings.chain().value()))
        .toList();
  }

  /** Returns the applications of interrupted deployments that have other settings or programs. */
  public List<Long> unused() {
    List<Long> unlinked = findOfAnyRelease(Generation::outbox, app -> !isLinked(app)).toList();
    Predicate<Application> isUnlinked = app -> unlinked.contains(app.uint64("outbox").orElse(0L));
    List<Long> unused = new ArrayList<>(unlinked);
    findOfAnyRelease(Generation::registry, isUnlinked).forEach(unused::add);
    findOfAnyRelease(Generation::inbox, isUnlinked).forEach(unused::add);
    findOfAnyRelease(Generation::tokenBridge, isUnlinked).forEach(unused::add);
    unused.removeAll(adopted());
    return unused;
  }

  private Optional<Long> ofOutbox(CompiledApp program, Predicate<Application> hasSettings) {
    return outbox()
        .flatMap(outbox ->
            find(program, hasSettings.and(app -> has(app, "outbox", outbox))).findFirst());
  }

  private Stream<Long> findOfAnyRelease(
      Function<Generation, CompiledApp> program, Predicate<Application> condition) {
    return Generation.ALL.stream()
        .flatMap(generation -> find(program.apply(generation), condition))
        .distinct()
        .sorted();
  }

  private Stream<Long> find(CompiledApp program, Predicate<Application> condition) {
    Predicate<Application> isWanted =
        app -> app.creator().equals(admin) && program.matches(app) && condition.test(app);
    return created.entrySet().stream()
        .filter(entry -> isWanted.test(entry.getValue()))
        .map(Map.Entry::getKey);
  }

  private static boolean has(Application app, String key, long value) {
    return app.uint64(key).equals(Optional.of(value));
  }

  private static boolean has(Application app, String key, Address value) {
    return app.bytes(key).filter(value.bytes()::equals).isPresent();
  }
}
