package dev.mallard.testnet.responses;

import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.responses.CachingResponder.Change;
import dev.mallard.testnet.responses.CachingResponder.Run;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs one reader of the chains, such as a command or the watcher, many times. Each run has one
 * changed RPC response, and its output is compared with that of an unchanged run.
 */
final class ReaderTrials {
  private static final Pattern STACK_TRACE = Pattern.compile("(?m)^\\s+at \\S+\\(.*\\)$|Exception");

  /** Times and ages, some of which follow the wall clock. */
  private static final Pattern TIME =
      Pattern.compile(
          "[-\\d]{10}[T ][:\\d]+Z?|\\b\\d+ (ms|s|seconds|min|minutes|h|hours|days?)\\b( \\d+ (s|min|h)\\b)?");

  /** The lines that follow an error: advice, and that the command or a quorum has failed. */
  private static final Pattern AFTER_ERROR =
      Pattern.compile(
          " +-> .*|Nothing was sent\\..*|\\d+ of \\d+ checks failed\\.|no_quorum: .*|"
              + Readers.FAILED
              + ".*");

  /**
   * Matches the figures in a reader's output that come from a separate RPC call, and so may be
   * older than the rest of their line.
   */
  private static final Pattern OWN_FIGURE =
      Pattern.compile(
          "(?<=about |it has |entries from |lacks them in its finalized block )[.\\d]+|, before TIME|\\d+ blocks behind");

  /**
   * Matches those figures of {@code OWN_FIGURE} that are a single value read from the chain, and
   * are not computed from two responses.
   */
  private static final Pattern PLAIN_FIGURE =
      Pattern.compile(
          "(it has|entries from|lacks them in its finalized block) [.\\d]+( on that chain \\d+)?");

  private static final int SHOWN_LINES_MAX = 6;

  private final Interrupter proxies;
  private final CachingResponder chains;
  private final Map<ObservedChain, Long> earlierHeads;
  private final Callable<String> reader;
  private final Predicate<Trial> isRecoverable;
  private final Map<ObservedChain, String> earlierOutputs = new HashMap<>();
  private final Map<ObservedChain, String> earlierFigures = new HashMap<>();
  private String remembered = "";
  private Run clean;

  /** One change of the response to one call. */
  record Trial(RpcCall call, ResponseChange change) {}

  /**
   * Runs the reader without a change.
   *
   * @param earlierHeads the block of each chain at which a stale backend stands
   * @param isRecoverable tells the losses after which the reader must still reach the same result
   */
  ReaderTrials(
      Interrupter proxies,
      Map<ObservedChain, Long> earlierHeads,
      Callable<String> reader,
      Predicate<Trial> isRecoverable)
      throws Exception {
    this.proxies = proxies;
    this.isRecoverable = isRecoverable;
    this.chains = new CachingResponder(proxies, earlierHeads);
    this.earlierHeads = earlierHeads;
    this.reader =
        () -> {
          String[] parts = reader.call().split(Readers.REMEMBERED, 2);
          remembered = parts.length > 1 ? parts[1] : "";
          return TIME.matcher(parts[0]).replaceAll("TIME");
        };
    this.clean = chains.run(this.reader, Change.NONE);
  }

  Run clean() {
    return clean;
  }

  /** Returns the problems of some trials, and of a run in which all variations occur at once. */
  List<String> problems(List<Trial> chosen) throws Exception {
    List<String> problems = new ArrayList<>();
    Change all =
        (call, response) -> {
          JsonObject varied = response;
          for (ResponseChange one : ResponseChange.of(call.chain())) {
            varied = one.keepsMeaning() ? of(one).apply(call, varied) : varied;
          }
          return varied;
        };
    difference(chains.run(reader, all).text())
        .ifPresent(lines -> problems.add("all variations at once:\n" + lines));
    for (Trial trial : chosen) {
      Optional<String> found = problem(trial, run(trial));
      if (found.isPresent() && updateClean()) {
        found = problem(trial, run(trial));
      }
      found.ifPresent(
          lines -> problems.add(trial.change() + " of " + trial.call() + ":\n" + lines));
    }
    return problems;
  }

  /**
   * Runs the reader with one changed response. A change in the numbering of logs applies to the
   * whole batch of the chosen call, because a single backend serves a batch.
   */
  private Run run(Trial trial) throws Exception {
    boolean isNumbering =
        trial.change() == Variation.HUGE_LOG_INDEX
            || trial.change() == Variation.LOG_INDEX_PER_TRANSACTION
            || trial.change() == Variation.SHIFTED_TRANSACTION_INDEX;
    return chains.run(
        reader,
        of(trial.change())
            .onlyFor(
                call -> isNumbering ? chains.isServing(trial.call()) : call.equals(trial.call())),
        call -> trial.change().isStale() && call.equals(trial.call()));
  }

  /**
   * Repeats the run without a change, and returns whether a message has become overdue since. The
   * chains stand still, but the wall clock does not. No other difference replaces the expected
   * output.
   */
  private boolean updateClean() throws Exception {
    Run again = chains.run(reader, Change.NONE);
    List<String> added = newLines(again.text()).toList();
    boolean isOverdue =
        !added.isEmpty()
            && added.stream().allMatch(line -> line.contains(" is overdue after "))
            && missing(clean.text(), again.text()).findAny().isEmpty();
    if (isOverdue) {
      clean = again;
      earlierOutputs.clear();
    }
    return isOverdue;
  }

  /**
   * Returns every trial: each pair of a call of the unchanged run and a change that alters that
   * call's response.
   */
  List<Trial> all() {
    List<Trial> trials = new ArrayList<>();
    clean
        .responses()
        .forEach((call, original) ->
            ResponseChange.of(call.chain()).stream()
                .filter(change -> !of(change).apply(call, original.copy()).equals(original))
                .forEach(change -> trials.add(new Trial(call, change))));
    return trials;
  }

  private Change of(ResponseChange change) {
    return (call, response) -> change.apply(call, response, earlierHeads.get(call.chain()), chains);
  }

  private Optional<String> problem(Trial trial, Run run) throws Exception {
    if (transactions(run) > 0 && transactions(clean) == 0) {
      return Optional.of("it has sent a transaction\n" + run.text());
    }
    Optional<String> difference = difference(run.text());
    if (difference.isEmpty() || trial.change().keepsMeaning()) {
      return difference;
    }
    boolean isAcceptable =
        !isRecoverable.test(trial)
            && !STACK_TRACE.matcher(run.text()).find()
            && isExcused(trial, run.text());
    if (isAcceptable) {
      return Optional.empty();
    }
    if (!trial.change().isStale()) {
      return difference;
    }
    String earlier = earlierOutput(trial.call().chain(), trial.change());
    return difference.map(
        lines -> lines + "\nat the earlier block:\n" + difference(earlier).orElse("the same"));
  }

  /**
   * Returns whether an output that differs from the unchanged run's is still acceptable. A reader
   * may fail with an error that names the endpoint, or omit lines with a warning that names it.
   * After a stale response, it may also report the state of an earlier block. A reader that does
   * not pin one block can see a live chain advance, so each line may be true of either block.
   */
  private boolean isExcused(Trial trial, String text) throws Exception {
    ObservedChain chain = trial.call().chain();
    boolean isStale = trial.change().isStale();
    UnaryOperator<String> comparable =
        lines -> isStale ? OWN_FIGURE.matcher(lines).replaceAll("") : lines;
    String shown = comparable.apply(text);
    String now = comparable.apply(clean.text());
    String earlier = isStale ? comparable.apply(earlierOutput(chain, trial.change())) : now;
    String endpoint = proxies.url(chain).getAuthority();
    List<String> added = missing(shown, now + "\n" + earlier).toList();
    if (missing(shown, now).anyMatch(line -> line.contains(Readers.VERDICT))) {
      return false;
    }
    if (isStale) {
      String before = earlierOutput(chain, trial.change());
      List<String> known = plainFigures(clean.text() + "\n" + before + earlierFigures.get(chain));
      if (!known.containsAll(plainFigures(text))) {
        return false;
      }
    }
    // An error or a warning that names the endpoint excuses missing lines. A verdict that names the
    // endpoint does not.
    if (newLines(text)
        .anyMatch(line -> line.contains(endpoint) && !line.contains(Readers.VERDICT))) {
      return added.stream()
          .allMatch(line -> line.contains(endpoint) || AFTER_ERROR.matcher(line).matches());
    }
    return isStale
        && added.isEmpty()
        && missing(now, shown).noneMatch(earlier.lines().toList()::contains)
        && (newLines(text).findAny().isPresent() || text.equals(earlier));
  }

  private static List<String> plainFigures(String text) {
    return PLAIN_FIGURE.matcher(text).results().map(MatchResult::group).toList();
  }

  private String earlierOutput(ObservedChain chain, ResponseChange stale) throws Exception {
    if (!earlierOutputs.containsKey(chain)) {
      Change lagging =
          (call, response) ->
              call.chain().equals(chain) ? of(stale).apply(call, response) : response;
      earlierOutputs.put(chain, chains.run(reader, lagging).text());
      earlierFigures.put(chain, remembered);
    }
    return earlierOutputs.get(chain);
  }

  private Stream<String> newLines(String text) {
    return missing(text, clean.text());
  }

  private Optional<String> difference(String text) {
    if (text.equals(clean.text())) {
      return Optional.empty();
    }
    Stream<String> lines =
        Stream.concat(
            newLines(text).limit(SHOWN_LINES_MAX).map("  + "::concat),
            missing(clean.text(), text).limit(SHOWN_LINES_MAX).map("  - "::concat));
    return Optional.of(String.join("\n", lines.toList()));
  }

  private static Stream<String> missing(String text, String from) {
    List<String> lines = from.lines().toList();
    return text.lines().filter(line -> !lines.contains(line));
  }

  private static long transactions(Run run) {
    return run.responses().keySet().stream().filter(RpcCall::sends).count();
  }
}
