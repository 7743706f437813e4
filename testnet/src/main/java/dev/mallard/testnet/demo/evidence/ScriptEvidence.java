package dev.mallard.testnet.demo.evidence;

import dev.mallard.testnet.demo.evidence.DemoEvidence.FaultWindow;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The demo script's observations of nodes and faults, whatever its traffic.
 *
 * @param killed the names of the nodes that were killed
 * @param phaseMillis the duration of each phase, in order
 */
public record ScriptEvidence(
    List<NodeEvidence> nodes,
    FaultFreePhase faultFree,
    BundleCounts all,
    FaultWindow faultWindow,
    ValidatorChange change,
    List<String> killed,
    Map<String, Long> phaseMillis) {
  public ScriptEvidence {
    nodes = List.copyOf(nodes);
    killed = List.copyOf(killed);
    phaseMillis = Collections.unmodifiableMap(new LinkedHashMap<>(phaseMillis));
  }
}
