package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.Outcome;
import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptChecks;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ValidatorChange;
import dev.mallard.testnet.scenarios.demo.message.ChainHistory.Result;
import dev.mallard.testnet.scenarios.demo.message.MessageStream.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The checks that decide the exit code of a demo with messages. */
final class MessageChecks {
  private MessageChecks() {}

  /** Runs all checks and returns their results in report order. */
  static List<Check> of(List<MessageStream> streams, ScriptEvidence script) {
    List<Trace> traces = MessageStream.traces(streams);
    return List.of(
        oneOutcomeEach(streams),
        acceptedInOrder(streams),
        outcomesAsIntended(traces),
        recipientsCalled(traces),
        sendersTold(traces),
        ScriptChecks.crossedOnce(script.faultFree()),
        ScriptChecks.killedCaughtUp(script.nodes()),
        validatorsChanged(streams, script.change()),
        ScriptChecks.allReady(script.nodes()));
  }

  private static Check oneOutcomeEach(List<MessageStream> streams) {
    List<String> violations = new ArrayList<>();
    int entries = 0;
    for (MessageStream stream : streams) {
      Map<Long, List<Result>> outcomes =
          new TreeMap<>(MessageStream.byIndex(stream.destination().settled()));
      for (ChainHistory.Sent sent : stream.source().sent()) {
        entries++;
        int count = outcomes.getOrDefault(sent.index(), List.of()).size();
        outcomes.remove(sent.index());
        if (count != 1) {
          violations.add(stream.id() + "-" + sent.index() + " has " + count + " outcomes");
        }
      }
      outcomes
          .keySet()
          .forEach(index -> violations.add(stream.id() + "-" + index + " was never sent"));
    }
    return Check.of("every entry has exactly one outcome", violations, entries + " entries");
  }

  private static Check acceptedInOrder(List<MessageStream> streams) {
    List<String> violations = new ArrayList<>();
    for (MessageStream stream : streams) {
      List<Long> accepted = stream.destination().accepted();
      int mismatch =
          Arrays.mismatch(
              stream.source().sent().stream().map(ChainHistory.Sent::index).toArray(),
              accepted.toArray());
      if (mismatch >= 0) {
        violations.add(stream.id() + " differs after " + mismatch + " entries");
      }
    }
    return Check.of(
        "entries were accepted in the order of sending", violations, streams.size() + " streams");
  }

  private static Check outcomesAsIntended(List<Trace> traces) {
    List<String> violations =
        traces.stream()
            .filter(trace -> !trace.has(trace.order().kind().expected()))
            .map(trace ->
                trace.name()
                    + " is "
                    + outcomes(trace.outcomes())
                    + ", should be "
                    + trace.order().kind().expected())
            .toList();
    return Check.of(
        "undeliverable messages failed, all others were executed",
        traces.isEmpty() ? List.of("no message was sent") : violations,
        traces.stream().filter(trace -> trace.has(Outcome.FAILED)).count()
            + " of "
            + traces.size()
            + " failed");
  }

  private static Check recipientsCalled(List<Trace> traces) {
    List<String> violations =
        traces.stream()
            .filter(trace -> trace.calls() != (trace.has(Outcome.EXECUTED) ? 1 : 0))
            .map(trace -> trace.name() + " arrived " + trace.calls() + " times")
            .toList();
    return Check.of(
        "recipients got each executed payload once, and no failed one",
        violations,
        traces.stream().mapToLong(Trace::calls).sum() + " calls");
  }

  private static Check sendersTold(List<Trace> traces) {
    List<String> violations = new ArrayList<>();
    for (Trace trace : traces) {
      List<Outcome> actual = outcomes(trace.outcomes());
      List<Outcome> receipts = outcomes(trace.receipts());
      List<Outcome> answers = outcomes(trace.answers());
      if (actual.isEmpty() || !receipts.equals(actual) || !answers.equals(actual)) {
        violations.add(
            trace.name()
                + " is "
                + actual
                + ", with receipts "
                + receipts
                + " and answers "
                + answers);
      }
    }
    return Check.of(
        "every sender learned its message's outcome once", violations, traces.size() + " answers");
  }

  private static Check validatorsChanged(List<MessageStream> streams, ValidatorChange change) {
    List<String> violations = new ArrayList<>(change.failed());
    for (MessageStream stream : streams) {
      long chain = stream.id().source().value();
      if (change.epochs().stream().noneMatch(epoch -> epoch.chain() == chain)) {
        violations.add("no new epoch of chain " + chain + " was adopted");
      }
    }
    List<String> figures = new ArrayList<>(change.skipped());
    figures.addFirst(change.epochs().size() + " epochs");
    return Check.of("validators changed on both chains", violations, String.join("; ", figures));
  }

  private static List<Outcome> outcomes(List<Result> results) {
    return results.stream().map(Result::outcome).toList();
  }
}
