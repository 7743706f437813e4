package dev.mallard.testnet.repeat;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.Mallard;
import dev.mallard.cli.SendingCommand;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.fixture.Seeds;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.clients.AlgorandStory;
import dev.mallard.testnet.commands.EvmStory;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.repeat.Interrupter.Point;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Kills every sending command at each of its transactions, and repeats it. The chains must include
 * the same transactions as in a clean run. On EVM chains, the test also runs a sample of mixed
 * interruptions, which the seed chooses. A new sending command fails this test until it is part of
 * each family's {@link Story}.
 */
final class RepeatedCommandsTest {
  private static final long SEED = Seeds.one(1);
  private static final int SAMPLED_ONE_IN = 8;
  private static final int KILLS_MAX = 50;
  private static final List<Point> POINTS =
      List.of(
          Point.WHILE_UNDERPRICED,
          Point.AFTER_INCLUSION,
          Point.WHILE_PENDING,
          Point.BEFORE_SENDING);
  private static final String ONLY_ALGORAND = "token (slots|opt-in)";
  private static final String ONLY_EVM =
      "gateway .*|route .*|gas-pool .*|recover .*|council (propose|approve)|migrate|validator rotate-key";

  /**
   * Matches the commands that fail if their work is already done, even if their own interrupted run
   * has done it.
   */
  private static final String REFUSING =
      "connect|release|retry|council (call|approve)|gateway (withdraw|pay|retry)";

  /**
   * The effects of each story's uninterrupted run. The key identifies the story by the pattern of
   * the commands that it leaves out.
   */
  private static final Map<String, List<Effect>> CLEAN_RUNS = new HashMap<>();

  private final Map<String, CommandSpec> sending = new TreeMap<>();
  @TempDir private Path temp;
  private boolean isCleanRun;

  /**
   * What a command has done.
   *
   * @param refusal the command's error, if any. For an uninterrupted run, it is the error of a dry
   *     run that follows the completed command
   */
  private record Effect(String command, List<String> transactions, Optional<String> refusal) {}

  @BeforeEach
  void findSendingCommands() {
    collect(Mallard.commandLine());
  }

  private void collect(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (SendingCommand.sends(spec)) {
      sending.put(spec.qualifiedName().substring("mallard ".length()), spec);
    }
    command.getSubcommands().values().forEach(this::collect);
  }

  @Test
  @Tag("system")
  void aSampleOnEvmChains() throws Exception {
    Random random = new Random(SEED);
    replay(
        EvmStory::tell,
        clean(EvmStory::tell, ONLY_ALGORAND),
        () ->
            random.nextInt(SAMPLED_ONE_IN) == 0
                ? POINTS.get(random.nextInt(POINTS.size()))
                : Point.NEVER);
  }

  /**
   * After the first transfer's replacement, anvil suggests a high tip, which the third transfer
   * uses. The second transfer's original is then mined, which lowers the suggested tip again. The
   * third transfer must still be replaced.
   */
  @Test
  @Tag("system")
  void aTransactionIsReplacedAlthoughAnvilsTipHasFallen() throws Exception {
    Story transfers =
        (folder, interrupter, commands) -> {
          try (DevChain anvil = DevChain.start(folder, 71, 1, 1);
              ChainClient client = anvil.client) {
            interrupter.observe(new ObservedChain.Evm(anvil.rpcUrl(), client));
            commands.run(
                ("key send 0x"
                        + "5a".repeat(20)
                        + " 0x"
                        + "5b".repeat(20)
                        + " 0x"
                        + "5c".repeat(20))
                    + (" --amount 1 --rpc " + anvil.rpcUrl() + Story.key(folder, "payer", 0)));
          }
        };
    Iterator<Point> points =
        List.of(Point.WHILE_UNDERPRICED, Point.WHILE_PENDING, Point.WHILE_UNDERPRICED).iterator();
    assertEquals(3, tell(transfers, points::next).getFirst().transactions().size());
  }

  @TestFactory
  @Tag("system")
  @Tag("daily")
  Stream<DynamicTest> everyTransactionOnEvmChains() throws Exception {
    return atEveryPoint(EvmStory::tell, ONLY_ALGORAND, POINTS.stream());
  }

  @TestFactory
  @Tag("clients")
  Stream<DynamicTest> everyTransactionOnAlgorand() throws Exception {
    return atEveryPoint(
        AlgorandStory::tell,
        ONLY_EVM,
        POINTS.stream().filter(point -> point != Point.WHILE_UNDERPRICED));
  }

  private Stream<DynamicTest> atEveryPoint(Story story, String excluded, Stream<Point> points)
      throws Exception {
    List<Effect> clean = clean(story, excluded);
    return points.map(
        point -> DynamicTest.dynamicTest(point.name(), () -> replay(story, clean, () -> point)));
  }

  private List<Effect> clean(Story story, String excluded) throws Exception {
    if (!CLEAN_RUNS.containsKey(excluded)) {
      isCleanRun = true;
      CLEAN_RUNS.put(excluded, tell(story, () -> Point.NEVER));
      isCleanRun = false;
    }
    List<Effect> effects = CLEAN_RUNS.get(excluded);
    Set<String> missing = new TreeSet<>(sending.keySet());
    missing.removeIf(command -> command.matches(excluded));
    effects.forEach(effect -> missing.remove(effect.command()));
    assertEquals(Set.of(), missing, "these commands send transactions: add them to the story");
    return effects;
  }

  private void replay(Story story, List<Effect> clean, Supplier<Point> points) throws Exception {
    List<Effect> effects = tell(story, points);
    assertAll(
        "seed " + SEED,
        IntStream.range(0, clean.size())
            .mapToObj(i -> () -> assertSameEffect(clean.get(i), effects.get(i))));
  }

  private static void assertSameEffect(Effect clean, Effect repeated) {
    assertEquals(clean.transactions(), repeated.transactions(), clean.command());
    if (repeated.refusal().isPresent()) {
      assertEquals(
          clean.refusal(),
          repeated.refusal(),
          clean.command() + " may fail only as it does after a complete run");
    }
  }

  /** Returns a command's error, without addresses, hashes and times. */
  private static Optional<String> refusal(Result result) {
    if (result.code() == 0 || result.code() == 75) {
      return Optional.empty();
    }
    String error =
        result
            .err()
            .lines()
            .filter(line -> line.startsWith("mallard: "))
            .reduce((_, last) -> last)
            .orElseGet(() -> result.out().lines().toList().getLast());
    return Optional.of(error.replaceAll("0x\\w+|[A-Z2-7]{52,}|[-\\d]+T[:\\d]+Z", "_"));
  }

  private List<Effect> tell(Story story, Supplier<Point> points) throws Exception {
    Path folder = Files.createTempDirectory(temp, "story");
    List<Effect> effects = new ArrayList<>();
    try (Interrupter interrupter = new Interrupter(folder)) {
      story.tell(
          folder,
          interrupter,
          line -> effects.add(complete(interrupter, line, "payment-" + effects.size(), points)));
    }
    return effects;
  }

  private Effect complete(Interrupter interrupter, String line, String key, Supplier<Point> points)
      throws Exception {
    String command =
        sending.keySet().stream()
            .filter(name -> line.startsWith(name + " "))
            .findFirst()
            .orElseThrow();
    boolean isPayment = sending.get(command).findOption(TransactionOptions.Payment.KEY) != null;
    // The uninterrupted run passes an idempotency key, to show that the key still identifies a
    // completed payment. Killed runs must avoid a double payment without a key.
    boolean hasKey = isPayment && isCleanRun;
    String keyed = hasKey ? line + " " + TransactionOptions.Payment.KEY + " " + key : line;
    List<String> _ = interrupter.newTransactions();
    int kills = 0;
    Result result = interrupter.run(keyed, points);
    while (result.isKilled()) {
      assertTrue(++kills < KILLS_MAX, line + " sends a new transaction each time");
      result = interrupter.run(keyed, points);
    }
    String context = line + ", after " + kills + " kills:\n" + result.out() + result.err();
    List<String> transactions = interrupter.newTransactions();
    assertTrue(
        result.code() == Story.exitCode(line)
            || (result.code() == 1 && kills > 0 && command.matches(REFUSING)),
        context);
    assertFalse(transactions.isEmpty(), context);
    assertFalse(interrupter.hasUnderpriced(), context);
    if (hasKey) {
      interrupter.run(keyed, points).succeeds();
      assertEquals(List.of(), interrupter.newTransactions(), "a key outlives " + line);
    }
    if (kills == 0 && command.matches(REFUSING)) {
      result = interrupter.run(line + " --dry-run", points);
    }

    return new Effect(command, transactions, refusal(result));
  }
}
