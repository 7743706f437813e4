package dev.mallard.testnet.scenarios.demo.evidence;

import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.Execution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The checks that decide the demo's exit code. */
public final class Checks {

  private final DemoEvidence evidence;

  private Checks(DemoEvidence evidence) {
    this.evidence = evidence;
  }

  /** Runs all checks and returns their results in report order. */
  public static List<Check> of(DemoEvidence evidence) {
    Checks checks = new Checks(evidence);
    return List.of(
        checks.nothingLost(),
        checks.outcomesAsIntended(),
        checks.nothingTwice(),
        checks.orderKept(),
        checks.supplyConserved(),
        checks.oneDeliveryPerRange(),
        checks.noFailedDeliveries(),
        ScriptChecks.crossedOnce(evidence.script().faultFree()),
        ScriptChecks.killedCaughtUp(evidence.script().nodes()),
        checks.validatorsChanged(),
        ScriptChecks.allReady(evidence.script().nodes()));
  }

  /**
   * Returns the ids of the entries that were sent but that the destination's Inbox has not
   * accepted.
   */
  public static List<String> lost(DemoEvidence evidence) {
    List<String> lost = new ArrayList<>();
    for (StreamEvidence stream : evidence.streams()) {
      Set<Long> arrived = new HashSet<>();
      stream.executions().forEach(execution -> arrived.add(execution.index()));
      stream.sent().stream()
          .filter(index -> !arrived.contains(index))
          .forEach(index -> lost.add(stream.stream() + "-" + index));
    }
    return lost;
  }

  /** Returns the ids of the entries that an Inbox accepted more than once, each with its count. */
  public static List<String> duplicated(DemoEvidence evidence) {
    List<String> duplicates = new ArrayList<>();
    for (StreamEvidence stream : evidence.streams()) {
      Map<Long, Integer> times = new HashMap<>();
      stream.executions().forEach(execution -> times.merge(execution.index(), 1, Integer::sum));
      times.forEach((index, count) -> {
        if (count > 1) {
          duplicates.add(stream.stream() + "-" + index + " (" + count + " times)");
        }
      });
    }
    return duplicates;
  }

  private Check nothingLost() {
    List<String> violations = new ArrayList<>(lost(evidence));
    for (TransferResult settled : evidence.transfers()) {
      if (!settled.state().isSettled()) {
        violations.add(settled.transfer().id() + " is " + settled.state());
      }
    }
    long entries = evidence.streams().stream().mapToLong(s -> s.sent().size()).sum();
    return Check.of(
        "nothing lost",
        violations,
        evidence.transfers().size() + " transfers settled, " + entries + " entries arrived");
  }

  private Check outcomesAsIntended() {
    List<String> violations = new ArrayList<>();
    int refunds = 0;
    for (TransferResult settled : evidence.transfers()) {
      TransferState expected = settled.transfer().purpose().expected(isLate(settled.transfer()));
      if (settled.state() != expected) {
        violations.add(
            settled.transfer().id() + " is " + settled.state() + ", should be " + expected);
      } else if (expected == TransferState.REFUNDED) {
        refunds++;
      }
    }
    return Check.of(
        "reverted and expired transfers were refunded, all others were executed",
        violations,
        refunds + " refunded by receipt");
  }

  /**
   * Returns whether the transfer was delivered after its deadline, by the destination's block time.
   */
  private boolean isLate(DemoTransfer transfer) {
    return transfer.deadlineSeconds() != 0
        && evidence.streams().stream()
            .filter(stream -> stream.stream().equals(transfer.stream()))
            .flatMap(stream -> stream.deliveries().stream())
            .filter(delivery ->
                delivery.successful()
                    && delivery.firstIndex() <= transfer.index()
                    && delivery.lastIndex() >= transfer.index())
            .anyMatch(delivery -> delivery.blockSeconds() > transfer.deadlineSeconds());
  }

  private Check nothingTwice() {
    long executions = evidence.streams().stream().mapToLong(s -> s.executions().size()).sum();
    return Check.of(
        "nothing executed twice", duplicated(evidence), executions + " entries, each once");
  }

  private Check orderKept() {
    List<String> violations = new ArrayList<>();
    for (StreamEvidence stream : evidence.streams()) {
      ordered(stream.stream() + " sent ", stream.sent(), violations);
      ordered(
          stream.stream() + " executed ",
          stream.executions().stream().map(Execution::index).toList(),
          violations);
    }
    return Check.of("order preserved per stream", violations, "indexes 1, 2, 3 … on both sides");
  }

  private static void ordered(String what, List<Long> indexes, List<String> violations) {
    long expected = 1;
    for (long index : indexes) {
      if (index != expected) {
        violations.add(what + index + " where " + expected + " was expected");
      }
      expected = index + 1;
    }
  }

  private Check supplyConserved() {
    List<String> violations = new ArrayList<>();
    for (SupplyEvidence supply : evidence.supplies()) {
      if (!supply.isConserved()) {
        violations.add(
            String.format(
                Locale.ROOT,
                "%s: %s before, %s after; %s locked, %s wrapped",
                supply.token(),
                supply.before(),
                supply.circulating(),
                supply.locked(),
                supply.wrapped()));
      }
    }
    if (evidence.supplies().isEmpty()) {
      violations.add("no token was checked");
    }
    return Check.of(
        "total supply of every token over all chains unchanged",
        violations,
        evidence.supplies().size() + " tokens, each wrapped unit backed by a locked one");
  }

  private Check oneDeliveryPerRange() {
    List<String> violations = new ArrayList<>();
    int successful = 0;
    for (StreamEvidence stream : evidence.streams()) {
      long accepted = 0;
      for (DeliveryTransaction delivery : stream.deliveries()) {
        if (!delivery.successful()) {
          continue;
        }
        successful++;
        if (!isNextRange(delivery, accepted)) {
          violations.add(
              String.format(
                  Locale.ROOT,
                  "%s: %s carried entries %d to %d after %d",
                  stream.stream(),
                  delivery.hash(),
                  delivery.firstIndex(),
                  delivery.lastIndex(),
                  accepted));
        }
        accepted = Math.max(accepted, delivery.lastIndex());
      }
      if (accepted < stream.executions().size()) {
        violations.add(
            String.format(
                Locale.ROOT,
                "%s: %d entries accepted, transactions carried %d",
                stream.stream(),
                stream.executions().size(),
                accepted));
      }
    }
    return Check.of(
        "exactly one successful delivery transaction per bundle range",
        violations,
        successful + " transactions");
  }

  /**
   * Returns whether a delivery starts at entry {@code accepted + 1} and carries at least one new
   * entry. During faults it may start earlier, because a replica that takes over from a killed
   * submitter may resubmit entries, which the Inbox skips.
   */
  private boolean isNextRange(DeliveryTransaction delivery, long accepted) {
    return delivery.lastIndex() >= delivery.firstIndex()
        && delivery.lastIndex() > accepted
        && (delivery.firstIndex() == accepted + 1
            || (delivery.firstIndex() <= accepted && isDuringFaults(delivery)));
  }

  /**
   * Checks that no delivery failed, except where, during faults, another node had already delivered
   * the same entries. Each stream may have as many such failures as the network has nodes
   * ([DLV-2]).
   */
  private Check noFailedDeliveries() {
    List<String> violations = new ArrayList<>();
    int lostInAll = 0;
    for (StreamEvidence stream : evidence.streams()) {
      List<DeliveryTransaction> lost =
          stream.lostRaces().stream().filter(this::isDuringFaults).toList();
      lostInAll += lost.size();
      if (lost.size() > evidence.script().nodes().size()) {
        violations.add(
            String.format(
                Locale.ROOT,
                "%s: %d lost races, more than the %d allowed",
                stream.stream(),
                lost.size(),
                evidence.script().nodes().size()));
      }
      for (DeliveryTransaction delivery : stream.deliveries()) {
        if (!delivery.successful() && !lost.contains(delivery)) {
          violations.add(
              String.format(
                  Locale.ROOT,
                  "%s: %s of %s in block %d (%s)",
                  stream.stream(),
                  delivery.hash(),
                  delivery.submitter(),
                  delivery.block(),
                  delivery.revertReason().orElseThrow()));
        }
      }
    }
    return Check.of(
        "no failed delivery transaction, except a few lost races during faults",
        violations,
        lostInAll == 0 ? "none failed" : "lost races: " + lostInAll);
  }

  private boolean isDuringFaults(DeliveryTransaction delivery) {
    return evidence.script().faultWindow().contains(delivery.blockSeconds());
  }

  private Check validatorsChanged() {
    ValidatorChange change = evidence.script().change();
    List<String> violations = new ArrayList<>(change.failed());
    if (change.epochs().isEmpty()) {
      violations.add("no epoch has begun");
    }
    List<TransferResult> duringChange =
        evidence.transfers().stream()
            .filter(settled -> settled.transfer().phase() == Phase.VALIDATORS_CHANGE)
            .toList();
    duringChange.stream()
        .filter(settled -> settled.state() != TransferState.EXECUTED)
        .forEach(settled -> violations.add(settled.transfer().id() + " is " + settled.state()));
    List<String> figures = new ArrayList<>();
    figures.add(
        change.epochs().size()
            + " epochs, "
            + duringChange.size()
            + " transfers during the changes");
    figures.addAll(change.skipped());
    return Check.of("validators changed, nothing lost", violations, String.join("; ", figures));
  }
}
