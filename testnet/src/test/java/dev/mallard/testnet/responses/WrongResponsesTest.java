package dev.mallard.testnet.responses;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.app.Mallard;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.fixture.Seeds;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.responses.ReaderTrials.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import picocli.CommandLine;

/**
 * Changes single responses of a chain under every command that reads one, the watcher and a node's
 * follower. Each sending command of a family's story is examined as a dry run, in the state in
 * which it has work to do. {@code -Dmallard.readers=PATTERN} examines only some readers, and {@code
 * -Dmallard.losses} sets the size of the sample for each.
 */
final class WrongResponsesTest {
  private static final Pattern READERS = Pattern.compile(System.getProperty("mallard.readers", ""));
  private static final Pattern CHAIN_FILE = Pattern.compile("--chain (\\S+)");
  private static final int SAMPLED_LOSSES = Integer.getInteger("mallard.losses", 2);
  private static final String REGISTERED = EventEncoder.encode(TokenBridge.BRIDGEDREGISTERED_EVENT);

  private final Set<String> unexamined = new TreeSet<>();
  private final Map<ObservedChain, Long> heads = new HashMap<>();
  private final Map<ObservedChain, Long> earlierHeads = new HashMap<>();
  private final List<String> problems = new ArrayList<>();
  private BiFunction<String, List<Trial>, List<Trial>> selection;
  private ReadingPlan plan;
  private Interrupter proxies;

  @TempDir private Path folder;

  @Test
  @Tag("system")
  void aSampleOfLossesAndAllVariations() throws Exception {
    Random random = new Random(Seeds.one(1));
    runStory(
        ReadingPlan.EVM,
        (name, trials) -> {
          List<Trial> losses =
              new ArrayList<>(trials.stream().filter(one -> !one.change().keepsMeaning()).toList());
          Collections.shuffle(losses, random);
          // An audit finds tokens only by their logs.
          Stream<Trial> always =
              losses.stream()
                  .filter(one -> name.equals("audit") && one.change() == Loss.NO_LOGS)
                  .filter(one ->
                      one.call().repeat() == 0
                          && one.call().params().encode().contains(REGISTERED));
          return Stream.concat(losses.stream().limit(SAMPLED_LOSSES), always).toList();
        });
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
                interrupter.run(line).expect(0);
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
          case "watch" -> examine(reading, false, () -> readers.watcher(files));
          case "run FIRST" ->
              examine("run", false, () -> readers.follower(files.getFirst(), files.getLast()));
          case "run LAST" ->
              examine("run", false, () -> readers.follower(files.getLast(), files.getFirst()));
          default -> {
            String filled =
                reading
                    .replace("! ", "")
                    .replace("FILES", "--chain " + files.getFirst() + " --chain " + files.getLast())
                    .replace("FIRST", files.getFirst().toString())
                    .replace("RPC", "http://127.0.0.1:" + proxies.chains().getFirst().port())
                    .replace("ID", line.split(" ", -1)[1]);
            examine(filled, reading.startsWith("! "), () -> readers.command(filled));
          }
        }
      }
    }
    examine(line, false, () -> readers.command(line + " --dry-run"));
  }

  /** A stale backend lacks what the story's last command on its chain has done. */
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

  private void examine(String line, boolean isFailing, Callable<String> reader) throws Exception {
    unexamined.removeIf(name -> (line + " ").startsWith(name + " "));
    if (!READERS.matcher(line).lookingAt()) {
      return;
    }
    ReaderTrials trials = new ReaderTrials(proxies, earlierHeads, reader, line.equals("run"));
    String clean = line + "\n" + trials.clean().text();
    assertFalse(trials.clean().responses().isEmpty(), clean);
    assertEquals(isFailing, clean.contains(Readers.FAILED), clean);
    String name = line.split(" ", -1)[0];
    List<Trial> chosen = selection.apply(name, trials.all());
    String shown = line.replace(folder.toString(), ".");
    List<String> found = trials.problems(chosen);
    // A run of every change takes long, so each reader's result is shown at once.
    IO.println(chosen.size() + " changes, " + found.size() + " problems: " + shown);
    found.forEach(IO::println);
    found.forEach(problem -> problems.add(shown + "\n" + problem));
  }
}
