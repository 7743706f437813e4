package dev.mallard.testnet.responses;

import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.responses.CachingResponder.Change;
import dev.mallard.testnet.responses.CachingResponder.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs one reader again and again, each time with one changed response, and checks its output. */
final class ReaderTrials {
  private static final Pattern STACK_TRACE = Pattern.compile("(?m)^\\s+at \\S+\\(.*\\)$|Exception");

  /** Times and ages, some of which follow the wall clock. */
  private static final Pattern TIME =
      Pattern.compile("[-\\d]{10}[T ][:\\d]+Z?|\\b\\d+ (ms|s|min|h|days?)\\b( \\d+ (s|min|h)\\b)?");

  private static final int SHOWN_LINES_MAX = 6;

  private final Interrupter proxies;
  private final CachingResponder chains;
  private final Map<ObservedChain, Long> earlierHeads;
  private final Callable<String> reader;
  private final boolean isExact;
  private final Run clean;
  private final Map<ObservedChain, String> earlierOutputs = new HashMap<>();

  /** One change of the response to one call. */
  record Trial(RpcCall call, Enum<?> change) {}

  /**
   * Runs the reader without a change.
   *
   * @param earlierHeads the block of each chain at which a stale backend stands
   * @param isExact whether the reader retries, and so must always reach the same result
   */
  ReaderTrials(
      Interrupter proxies,
      Map<ObservedChain, Long> earlierHeads,
      Callable<String> reader,
      boolean isExact)
      throws Exception {
    this.proxies = proxies;
    this.isExact = isExact;
    this.chains = new CachingResponder(proxies);
    this.earlierHeads = earlierHeads;
    this.reader = () -> TIME.matcher(reader.call()).replaceAll("TIME");
    this.clean = chains.run(this.reader, Change.NONE);
  }

  Run clean() {
    return clean;
  }

  /**
   * Returns the problems of the trials that a selection picks, and of a run in which every response
   * has every variation.
   */
  List<String> problems(UnaryOperator<List<Trial>> selection) throws Exception {
    List<String> problems = new ArrayList<>();
    Change all =
        (call, response) -> {
          Stream.of(Variation.values()).forEach(one -> of(one).apply(call, response));
          return response;
        };
    difference(chains.run(reader, all).text())
        .ifPresent(lines -> problems.add("all variations at once:\n" + lines));
    for (Trial trial : selection.apply(trials())) {
      Run run = chains.run(reader, of(trial.change()).onlyFor(trial.call()));
      problem(trial, run)
          .ifPresent(lines -> problems.add(trial.change() + " of " + trial.call() + ":\n" + lines));
    }
    return problems;
  }

  /** Returns each change of each response of the clean run that makes a difference to it. */
  private List<Trial> trials() {
    List<Enum<?>> changes = new ArrayList<>(List.of(Variation.values()));
    changes.addAll(List.of(Loss.values()));
    List<Trial> trials = new ArrayList<>();
    for (RpcCall call : clean.calls()) {
      var original = chains.ask(call.chain(), call.method(), call.params());
      changes.stream()
          .filter(change -> !of(change).apply(call, original.copy()).equals(original))
          .forEach(change -> trials.add(new Trial(call, change)));
    }
    return trials;
  }

  private Change of(Enum<?> change) {
    return (call, response) -> {
      if (change instanceof Loss loss) {
        return loss.apply(
            call, response, new LaggingBackend(earlierHeads.get(call.chain()), chains));
      }
      ((Variation) change).apply(new Variation.Response(call, response, chains));
      return response;
    };
  }

  private Optional<String> problem(Trial trial, Run run) throws Exception {
    if (transactions(run) > 0 && transactions(clean) == 0) {
      return Optional.of("it has sent a transaction\n" + run.text());
    }
    Optional<String> difference = difference(run.text());
    if (difference.isEmpty() || trial.change() instanceof Variation) {
      return difference;
    }
    boolean isAcceptable =
        !isExact && !STACK_TRACE.matcher(run.text()).find() && isExcused(trial, run.text());
    return isAcceptable ? Optional.empty() : difference;
  }

  /**
   * A reader may fail with an error that names the endpoint, or leave something out with such a
   * warning. It may also report an earlier block. Unless it fixes one block, it sees a live chain
   * move, so each line may be true of either block.
   */
  private boolean isExcused(Trial trial, String text) throws Exception {
    ObservedChain chain = trial.call().chain();
    String earlier = trial.change() == Loss.STALE ? earlierOutput(chain) : clean.text();
    String endpoint = proxies.url(chain).getAuthority();
    List<String> added = missing(text, clean.text() + "\n" + earlier).toList();
    if (newLines(text).anyMatch(line -> line.contains(Readers.VERDICT))) {
      return false;
    }
    if (newLines(text).anyMatch(line -> line.contains(endpoint))) {
      return newLines(text).anyMatch(line -> line.contains(Readers.FAILED))
          || added.stream().allMatch(line -> line.contains(endpoint));
    }
    return trial.change() == Loss.STALE
        && added.isEmpty()
        && missing(clean.text(), text).noneMatch(earlier.lines().toList()::contains)
        && (newLines(text).findAny().isPresent() || text.equals(earlier));
  }

  private String earlierOutput(ObservedChain chain) throws Exception {
    if (!earlierOutputs.containsKey(chain)) {
      Change lagging =
          (call, response) ->
              call.chain().equals(chain) ? of(Loss.STALE).apply(call, response) : response;
      earlierOutputs.put(chain, chains.run(reader, lagging).text());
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
    return run.calls().stream().filter(call -> call.is("eth_send.*")).count();
  }
}
