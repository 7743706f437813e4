package dev.mallard.bridge.evm.issuer;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the sentences of a route's or a pool's status.
 *
 * @param problems the faults that were found
 * @param unverified the checks that could not be decided, each with its reason
 */
record StatusFindings(List<String> problems, List<String> unverified, List<String> warnings) {
  StatusFindings() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }
}
