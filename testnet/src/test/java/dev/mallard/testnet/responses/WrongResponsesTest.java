package dev.mallard.testnet.responses;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.Mallard;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.fixture.Seeds;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import dev.mallard.testnet.responses.ReaderTrials.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.EventEncoder;
import org.web3j.crypto.Hash;
import picocli.CommandLine;

/**
 * Changes single responses of a chain under every command that reads one, the watcher and a node's
 * follower. Each sending command of a family's story is examined as a dry run, in the state in
 * which it has work to do.
 *
 * <p>A {@link Variation} must not alter a reader's result. After a {@link Loss}, the output may
 * instead name the endpoint, or have lines that were true at an earlier block. Figures that are
 * computed from two responses, such as a cost, are then not compared. Two readers get no such
 * allowance: the follower, unless its finalized block is stale, and {@code check} after a lost
 * {@code eth_call}.
 *
 * <p>A command's result includes the routes and gas pools that it leaves in the chain files, and a
 * dry run must change no file. {@code route list} and {@code gas-pool list} start from files that
 * do not list their contracts.
 *
 * <p>{@code -Dmallard.readers=PATTERN} examines only some readers, and {@code -Dmallard.losses}
 * sets the size of the sample for each.
 */
final class WrongResponsesTest {
  private static final Pattern READERS = Pattern.compile(System.getProperty("mallard.readers", ""));
  private static final Pattern CHAIN_FILE = Pattern.compile("--chain (\\S+)");
  private static final int SAMPLED_LOSSES = Integer.getInteger("mallard.losses", 2);

  /** The losses that every sample includes, because they need special care in the reader. */
  private static final List<FixedLoss> ALWAYS =
      List.of(
          new FixedLoss(
              "audit", Loss.NO_LOGS, EventEncoder.encode(TokenBridge.BRIDGEDREGISTERED_EVENT)),
          new FixedLoss("check", Loss.NO_RETURN_DATA, Hash.sha3String("inbox()").substring(0, 10)),
          new FixedLoss("check", Loss.NO_RETURN_DATA, Hash.sha3String("epoch()").substring(0, 10)),
          new FixedLoss("check", Loss.ZERO_BALANCE, ""),
          new FixedLoss("probe", Loss.CRASHED_HANDLER, "eth_getLogs"),
          new FixedLoss("message", Loss.RECEIPT_WITHOUT_GAS, ""),
          new FixedLoss("council", Loss.STALE, "[\"latest\",false]"),
          new FixedLoss(
              "watch",
              Loss.FALSE_REVERT,
              Hash.sha3String("setPaused(uint64,bool)").substring(0, 10)),
          new FixedLoss(
              "migrate", Loss.STALE, Hash.sha3String("balanceOf(address)").substring(0, 10)),
          new FixedLoss("deploy", Loss.NULL, "eth_maxPriorityFeePerGas"),
          new FixedLoss("deploy", Loss.CRASHED_HANDLER, "eth_maxPriorityFeePerGas"),
          new FixedLoss("recover", Loss.STALE, "eth_blockNumber"),
          new FixedLoss(
              "run", Loss.NO_LOGS, EventEncoder.encode(TokenBridge.DELAYEDRELEASED_EVENT)));

  private final Set<String> unexamined = new TreeSet<>();
  private final Map<ObservedChain, Long> heads = new HashMap<>();
  private final Map<ObservedChain, Long> earlierHeads = new HashMap<>();
  private final List<String> problems = new ArrayList<>();
  private BiFunction<String, List<Trial>, List<Trial>> selection;
  private ReadingPlan plan;
  private Interrupter proxies;

  @TempDir private Path folder;

  /** A loss in a reader's first two calls whose method or parameters contain some text. */
  private record FixedLoss(String reader, Loss loss, String text) {
    boolean matches(String name, Trial trial) {
      RpcCall call = trial.call();
      return reader.equals(name)
          && trial.change() == loss
          && call.repeat() <= 1
          && (call.method() + call.params().encode()).contains(text);
    }
  }

  @Test
  @Tag("system")
  void aSampleOfLossesAndAllVariations() throws Exception {
    Random random = new Random(Seeds.one(1));
    List<FixedLoss> unmatched = new ArrayList<>(ALWAYS);
    runStory(
        ReadingPlan.EVM,
        (name, trials) -> {
          List<Trial> losses =
              new ArrayList<>(trials.stream().filter(one -> !one.change().keepsMeaning()).toList());
          Collections.shuffle(losses, random);
          unmatched.removeIf(fixed -> losses.stream().anyMatch(one -> fixed.matches(name, one)));
          Stream<Trial> always =
              losses.stream().filter(one -> ALWAYS.stream().anyMatch(it -> it.matches(name, one)));
          return Stream.concat(losses.stream().limit(SAMPLED_LOSSES), always).toList();
        });
    if (READERS.pattern().isEmpty()) {
      assertEquals(List.of(), unmatched, "no reader makes these calls");
    }
  }

  @Test
  @Tag("long")
  void everyChangeOfEveryResponse() throws Exception {
    runStory(ReadingPlan.EVM, (_, trials) -> trials);
  }

  @Test
  @Tag("clients")
  void everyChangeOfEveryResponseOfAlgod() throws Exception {
    runStory(ReadingPlan.ALGORAND, (_, trials) -> trials);
  }

  private void runStory(ReadingPlan family, BiFunction<String, List<Trial>, List<Trial>> chosen)
      throws Exception {
    plan = family;
    selection = chosen;
    collect(Mallard.commandLine());
    try (Interrupter interrupter = new Interrupter(folder)) {
      proxies = interrupter;
      plan.story()
          .tell(
              folder,
              interrupter,
              line -> {
                examineBefore(line);
                interrupter.run(line).expect(Story.exitCode(line));
              });
    }
    assertEquals(Set.of(), unexamined, "add these commands to the story or to its ReadingPlan");
    assertTrue(
        problems.isEmpty(), () -> problems.size() + " problems:\n" + String.join("\n", problems));
  }

  private void collect(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName().replaceFirst("^mallard ", "");
    if (command.getSubcommands().isEmpty()
        && plan.exempt().keySet().stream().noneMatch(name::matches)) {
      unexamined.add(name);
    }
    command.getSubcommands().values().forEach(this::collect);
  }

  private void examineBefore(String line) throws Exception {
    readHeads();
    List<Path> files =
        CHAIN_FILE
            .matcher(line)
            .results()
            .map(one -> folder.resolve(one.group(1)).normalize())
            .toList();
    Readers readers = new Readers(proxies, folder);
    for (String trigger : plan.reading().keySet()) {
      for (String reading :
          line.startsWith(trigger + " ") ? plan.reading().get(trigger) : List.<String>of()) {
        switch (reading) {
          case "watch" -> examine(reading, false, () -> readers.watcher(files, true));
          case "watch without a key" ->
              examine(reading, false, () -> readers.watcher(files, false));
          case "run FIRST" ->
              examine(
                  "run",
                  false,
                  () -> readers.follower(files.getFirst(), files.getLast(), OptionalLong.empty()));
          case "run LAST" ->
              examine(
                  "run",
                  false,
                  () -> readers.follower(files.getLast(), files.getFirst(), OptionalLong.empty()));
          case "run LAST since its last command" -> {
            OptionalLong from = OptionalLong.of(earlierHeads.get(proxies.chains().getLast()) + 1);
            examine("run", false, () -> readers.follower(files.getLast(), files.getFirst(), from));
          }
          default -> {
            String filled = fill(reading, line, files);
            if (filled.matches("(route|gas-pool) list .*")) {
              examineListing(filled, files, readers);
            } else {
              examine(filled, reading.startsWith("! "), () -> readers.command(filled, files));
            }
          }
        }
      }
    }
    examine(line, false, () -> readers.command(line + " --dry-run", files));
  }

  /** Examines a list command, and its dry run, on files that do not list its contracts. */
  private void examineListing(String line, List<Path> files, Readers readers) throws Exception {
    FolderSnapshot listed = FolderSnapshot.of(folder);
    proxies.run(line.replaceFirst(" list ", " unlist ")).expect(0);
    assertEquals(Set.copyOf(files), Set.copyOf(listed.changedFiles()), "unlist changes each file");
    for (String variant : List.of(line, line + " --dry-run")) {
      examine(variant, false, () -> readers.command(variant, files));
    }
    proxies.run(line).expect(0);
    assertEquals(List.of(), listed.changedFiles(), "list restores each file");
  }

  /** Replaces the placeholders that {@link ReadingPlan} describes. */
  private String fill(String reading, String line, List<Path> files) throws IOException {
    String filled =
        reading
            .replace("! ", "")
            .replace("RPC", "http://127.0.0.1:" + proxies.chains().getFirst().port())
            .replace("ID", line.split(" ", -1)[1]);
    if (reading.contains("ROUTE") || reading.contains("POOL")) {
      ListedApplications listed = ChainFile.read(files.getFirst()).applications();
      var addresses = reading.contains("ROUTE") ? listed.routes() : listed.gasPools();
      filled = filled.replaceAll("ROUTE|POOL", addresses.getFirst().toHex());
    }
    return files.isEmpty()
        ? filled
        : filled
            .replace("FILES", "--chain " + files.getFirst() + " --chain " + files.getLast())
            .replace("FIRST", files.getFirst().toString());
  }

  /**
   * Records each chain's head, and the earlier block at which a stale backend stands. That backend
   * lacks the effects of the story's last command on its chain.
   */
  private void readHeads() throws IOException {
    for (ObservedChain chain : proxies.chains()) {
      long head = chain.head();
      Long before = heads.put(chain, head);
      if (before == null || before != head) {
        long oldest = chain instanceof ObservedChain.Algorand ? head - LaggingAlgod.LAG_MAX : 0;
        earlierHeads.put(chain, Math.max(oldest, before == null ? head - 1 : before));
      }
    }
  }

  /**
   * Returns whether the reader must reach its usual result despite the changed response, so that
   * even an error that names the endpoint would be wrong.
   */
  private static boolean isRecoverable(String reader, Trial trial) {
    boolean isStale = trial.change().isStale();
    return switch (reader) {
      // An idle follower reads the finalized block again only when a new block arrives.
      case "run" -> !(isStale && trial.call().params().contains("finalized"));
      // `check` must recover from a lost call, because a failed check would wrongly advise a change
      // of the configuration.
      case "check" -> !isStale && trial.call().is("eth_call");
      default -> false;
    };
  }

  private void examine(String line, boolean isFailing, Callable<String> reader) throws Exception {
    unexamined.removeIf(name -> (line + " ").startsWith(name + " "));
    if (!READERS.matcher(line).lookingAt()) {
      return;
    }
    String name = line.split(" ", -1)[0];
    ReaderTrials trials =
        new ReaderTrials(proxies, earlierHeads, reader, trial -> isRecoverable(name, trial));
    String clean = line + "\n" + trials.clean().text();
    assertFalse(trials.clean().responses().isEmpty(), clean);
    assertEquals(isFailing, clean.contains(Readers.FAILED), clean);
    List<Trial> chosen = selection.apply(name, trials.all());
    String shown = line.replace(folder.toString(), ".");
    List<String> found = trials.problems(chosen);
    // A run of every change takes long, so each reader's result is shown at once.
    IO.println(chosen.size() + " changes, " + found.size() + " problems: " + shown);
    found.forEach(IO::println);
    found.forEach(problem -> problems.add(shown + "\n" + problem));
  }
}
