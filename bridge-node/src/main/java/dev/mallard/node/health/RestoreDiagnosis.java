package dev.mallard.node.health;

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
 * Holds the health checks that fail because a ledger has lost history. A ledger's members are not
 * Byzantine and its reads are linearizable, so the likely cause is a restore from a backup. A
 * finding is kept after its symptom disappears, which happens once the ledger has grown again.
 * Thread-safe.
 */
public final class RestoreDiagnosis {
  /** The instance for a node whose chain is not a ledger. It ignores local symptoms. */
  public static final RestoreDiagnosis NONE = new RestoreDiagnosis(Optional.empty());

  private static final String RESTORED = "restored from a backup";
  private static final String REMEDY =
      "`mallard mirror status PRIMARY COPY` confirms it; see docs/ETCD.md#replace-a-cluster";
  private static final Logger LOG = LoggerFactory.getLogger(RestoreDiagnosis.class);

  private final Optional<RsmId> ledger;
  private final Map<String, Health> findings = new LinkedHashMap<>();

  /**
   * Creates a diagnosis without findings.
   *
   * @param ledger the id of the local chain if it is a ledger, and otherwise empty
   */
  public RestoreDiagnosis(Optional<RsmId> ledger) {
    this.ledger = ledger;
  }

  /** Reports that the local chain contradicts data that this node read from it earlier. */
  void onLocalSymptom(String symptom) {
    ledger.ifPresent(own -> report("chain", own, symptom));
  }

  /**
   * Reports a restore if the connector's error text says that it refused a ledger that has become
   * shorter.
   */
  void onUnavailable(String reason) {
    if (reason.contains(RESTORED)) {
      onLocalSymptom(reason.replaceFirst(": was it " + RESTORED + ".*", ""));
    }
  }

  /**
   * Fails the named health check until {@link #clear} is called. Only the first symptom is kept and
   * logged.
   */
  synchronized void report(String check, RsmId restored, String symptom) {
    if (!findings.containsKey(check)) {
      String detail =
          "the ledger of chain " + restored + " was probably " + RESTORED + ": " + symptom;
      findings.put(check, Health.failing(check, detail, REMEDY));
      LOG.error("{}. To do: {}", detail, REMEDY);
    }
  }

  /** Removes the finding of a health check whose stream has recovered. */
  synchronized void clear(String check) {
    findings.remove(check);
  }

  /**
   * Returns the given checks, with each finding replacing the check of the same name. Findings
   * without such a check are appended.
   */
  public synchronized List<Health> applyTo(List<Health> checks) {
    Map<String, Health> remaining = new LinkedHashMap<>(findings);
    List<Health> all = new ArrayList<>();
    for (Health check : checks) {
      all.add(Optional.ofNullable(remaining.remove(check.component())).orElse(check));
    }
    all.addAll(remaining.values());
    return all;
  }
}
