package dev.mallard.node;

import dev.mallard.stake.RsmId;
import dev.mallard.status.NodeStatus.Health;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The health checks that fail because a ledger has lost history. A ledger's members do not lie and
 * its reads are linearizable, so the likely cause is a restore from a backup. A finding outlasts
 * its symptom, which vanishes once the ledger has grown again. Thread-safe.
 */
final class RestoreDiagnosis {
  /** For a node whose chain is no ledger: it never finds anything. */
  static final RestoreDiagnosis NONE = new RestoreDiagnosis(Optional.empty());

  private static final String RESTORED = "restored from a backup";
  private static final String REMEDY =
      "`mallard mirror status PRIMARY COPY` confirms it; see docs/ETCD.md#replace-a-cluster";
  private static final Logger LOG = LoggerFactory.getLogger(RestoreDiagnosis.class);

  private final Optional<RsmId> ledger;
  private final Map<String, Health> findings = new LinkedHashMap<>();

  /** For a node beside this ledger, if its chain is one. */
  RestoreDiagnosis(Optional<RsmId> ledger) {
    this.ledger = ledger;
  }

  /** The local chain contradicts what this node has read from it. */
  void onLocalSymptom(String symptom) {
    ledger.ifPresent(own -> report("chain", own, symptom));
  }

  /** The connector refuses a ledger that has become shorter, and says why. */
  void onUnavailable(String reason) {
    if (reason.contains(RESTORED)) {
      onLocalSymptom(reason.replaceFirst(": was it " + RESTORED + ".*", ""));
    }
  }

  /** Fails a health check until it is {@link #clear}ed; its first symptom is kept and logged. */
  synchronized void report(String check, RsmId restored, String symptom) {
    if (!findings.containsKey(check)) {
      String detail =
          "the ledger of chain " + restored + " was probably " + RESTORED + ": " + symptom;
      findings.put(check, Health.failing(check, detail, REMEDY));
      LOG.error("{}. To do: {}", detail, REMEDY);
    }
  }

  /** The stream has recovered. */
  synchronized void clear(String check) {
    findings.remove(check);
  }

  /** The rows, with each finding in the place of the check of its name. */
  synchronized List<Health> applyTo(List<Health> rows) {
    Map<String, Health> left = new LinkedHashMap<>(findings);
    List<Health> all = new ArrayList<>();
    for (Health row : rows) {
      all.add(Optional.ofNullable(left.remove(row.component())).orElse(row));
    }
    all.addAll(left.values());
    return all;
  }
}
