package dev.mallard.testnet.game;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.evidence.DataFolder;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Takes the steps that {@code mallard recover status} names, with each role's keys. The defenders
 * know nothing else about the forgery.
 */
final class Defenders {
  /** Reading the status takes most of a game's time, so only some readings include its text. */
  private static final int TEXT_INTERVAL = 8;

  private final GameNetwork network;
  private final Commands commands;
  private final HonestNodes nodes;
  private final Path evidence;
  private final Style style;
  private final Trace trace;
  private int consultations;

  /**
   * How the defenders are organized.
   *
   * @param hasCouncil whether councils administer the chains, and not a key
   * @param usesRun whether they use {@code recover run}, and do not type the printed commands
   */
  record Style(boolean hasCouncil, boolean usesRun) {}

  /** The other players' turn between two commands. */
  interface Interlude {
    void play() throws Exception;
  }

  Defenders(GameNetwork network, HonestNodes nodes, Path evidence, Style style, Trace trace) {
    this.network = network;
    this.commands = new Commands(network);
    this.nodes = nodes;
    this.evidence = evidence;
    this.style = style;
    this.trace = trace;
  }

  Advice consult() {
    Advice advice = Advice.read(commands, evidence);
    if (advice.isHealthy() || consultations++ % TEXT_INTERVAL == 0) {
      advice.checkText(commands, evidence);
    }
    return advice;
  }

  /** Takes the due steps in order. The other players have a turn after each command. */
  void take(List<Advice.Step> due, Interlude others) throws Exception {
    Set<String> haveRun = new HashSet<>();
    for (Advice.Step step : due) {
      trace.add("step: " + step.action(), "on chain " + step.chain() + " " + step.commands());
      if (step.action().equals("REPLACE_VALIDATORS")) {
        nodes.replaceValidators();
      } else if (step.action().equals("START_EPOCH")) {
        nodes.startSourceEpoch();
      } else if (!style.usesRun() || step.actor().equals("OPERATOR")) {
        assertFalse(step.commands().isEmpty(), () -> "no command for: " + step.text());
        for (String command : step.commands()) {
          assertTrue(step.text().contains("`" + command + "`"), step::text);
          type(step, command.substring("mallard ".length()), others);
        }
      } else if (haveRun.add(runnerOf(step))) {
        run(step, others);
      }
      if (step.action().equals("DISMISS")) {
        // After the dismissal, `recover status` reports a healthy bridge and lists no further step.
        // The dismissal's text tells the guardian to end the pause.
        commands.run(
            "resume --at " + step.chain() + " --evidence " + evidence, Account.GUARDIAN.key());
      }
      others.play();
    }
  }

  /** Names the party whose {@code recover run} takes a step. */
  private String runnerOf(Advice.Step step) {
    boolean isCouncil = style.hasCouncil() && step.actor().equals("ADMINISTRATOR");
    return isCouncil ? "the council of " + step.chain() : step.actor();
  }

  private void run(Advice.Step step, Interlude others) throws Exception {
    String line =
        ("recover run --confirm slash,cancel,resume,reanchor --accept reorg --from "
                + network.source.id)
            + (" --node " + nodes.url() + " --evidence " + evidence);
    if (!style.hasCouncil() || !step.actor().equals("ADMINISTRATOR")) {
      recordSteps(commands.run(line, keyOf(step)));
      return;
    }
    GameChain chain = network.chain(step.chain());
    List<BridgeKey> voters = voters(chain);
    for (BridgeKey voter : voters) {
      recordSteps(commands.run(line, voter));
      others.play();
    }
    awaitCouncil(chain);
    recordSteps(commands.run(line, voters.getFirst()));
  }

  private void recordSteps(String output) throws Exception {
    for (String line : output.lines().map(String::strip).toList()) {
      if (line.startsWith("done: ")) {
        trace.add("recover run: sent", line.substring("done: ".length()));
      }
    }
  }

  private void type(Advice.Step step, String printed, Interlude others) throws Exception {
    // Slashing asks for proof that the source had no reorg. The game has no bridge node of the
    // source that could give it, so the defenders accept that risk.
    String line =
        printed.replace("URL", nodes.url())
            + (step.action().equals("SLASH") ? " --accept reorg" : "");
    GameChain chain = network.chain(step.chain());
    if (step.actor().equals("OPERATOR")) {
      StreamId stream = new StreamId(network.source.file.id(), network.destination.file.id());
      String proof = new DataFolder(evidence).evidence(stream).getLast().name();
      commands.run(line + " --yes --proof " + proof + ".json");
    } else if (line.startsWith("council propose")) {
      List<BridgeKey> voters = voters(chain);
      commands.run(line, voters.getFirst());
      BigInteger number = chain.council.count().send();
      // Those who approve a rewind of the Inbox must pass the same evidence options as its
      // proposer.
      String options = line.substring(line.indexOf(" --at "));
      String approval = "council approve " + number + options;
      for (BridgeKey voter : voters.subList(1, voters.size())) {
        others.play();
        commands.run(approval, voter);
      }
      others.play();
      awaitCouncil(chain);
      commands.run(approval, Account.VOLUNTEER.key());
    } else {
      commands.run(line, keyOf(step));
    }
  }

  /** Returns the honest validators with the most stake, who suffice for a decision. */
  private List<BridgeKey> voters(GameChain chain) throws Exception {
    List<BridgeKey> honest = nodes.validators(chain);
    return (chain.equals(network.source) ? honest.reversed() : honest).stream().limit(2).toList();
  }

  private void awaitCouncil(GameChain chain) throws Exception {
    network.advance(Duration.ofSeconds(chain.council.delaySeconds().send().longValueExact()));
  }

  private static BridgeKey keyOf(Advice.Step step) {
    return switch (step.actor()) {
      case "GUARDIAN" -> Account.GUARDIAN.key();
      case "ADMINISTRATOR" -> Account.ADMINISTRATOR.key();
      default -> Account.VOLUNTEER.key();
    };
  }
}
