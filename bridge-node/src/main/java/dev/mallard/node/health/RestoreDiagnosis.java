package dev.mallard.node.health;

import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the health checks that fail because a ledger has lost history. The servers that store a
 * ledger are not Byzantine and their reads are linearizable, so the likely cause is a restore from
 * a backup. New blocks soon hide the loss, so a check keeps failing until it is explicitly cleared.
 * Thread-safe.
 */
public final class RestoreDiagnosis {
  /**
   * The instance for a node whose chain is not a ledger. It never concludes that the local chain
   * was restored from a backup.
   */
  public static final RestoreDiagnosis NONE = new RestoreDiagnosis(Optional.empty());

  private static final String REMEDY =
      "`mallard mirror status PRIMARY COPY` confirms it; see docs/operate/ETCD.md#replace-a-cluster";
  private static final Logger LOG = LoggerFactory.getLogger(RestoreDiagnosis.class);

  private final Optional<RsmId> ledger;
  private final Map<String, Health> findings = new LinkedHashMap<>();

  /**
   * Creates an instance in which no health check has failed yet.
   *
   * @param ledger the id of the local chain if it is a ledger, and otherwise empty
   */
  public RestoreDiagnosis(Optional<RsmId> ledger) {
    this.ledger = ledger;
  }

  /**
   * Records that the local chain contradicts data that this node read from it earlier. If the chain
   * is a ledger, this fails the {@code chain} health check as a probable restore from a backup.
   */
  void onLocalSymptom(String symptom) {
    ledger.ifPresent(own -> report(HealthCode.CHAIN_RESTORED.ofNode(), own, symptom));
  }

  /**
   * Fails the named health check, until {@link #clear} is called, because the ledger of chain
   * {@code restored} was probably restored from a backup. Does nothing if the check already fails.
   */
  synchronized void report(HealthId check, RsmId restored, String symptom) {
    if (!findings.containsKey(check.component())) {
      String detail =
          "the ledger of chain " + restored + " was probably restored from a backup: " + symptom;
      findings.put(check.component(), check.failing(detail, REMEDY));
      LOG.error("{}. To do: {}", detail, REMEDY);
    }
  }

  /** Stops failing the named health check, which {@link #report} had failed. */
  synchronized void clear(HealthId check) {
    findings.remove(check.component());
  }

  /**
   * Returns the given health checks merged with those that fail because a ledger was probably
   * restored from a backup. Each of the latter replaces the given check of the same name, or else
   * is appended.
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
