package dev.mallard.watcher.evidence;

import dev.mallard.operations.family.model.stream.RawDelivery;
import java.util.List;

/**
 * The content of the file in which the watcher records a forgery.
 *
 * @param deliveries each distinct delivery that an endpoint has returned for the forged entries
 */
public record Evidence(String stream, Proof proof, List<RawDelivery> deliveries) {
  /** Returns the file's name, without its extension. */
  public String name() {
    return "evidence-" + id();
  }

  String id() {
    return stream + "-" + proof.provenAt().getEpochSecond();
  }
}
