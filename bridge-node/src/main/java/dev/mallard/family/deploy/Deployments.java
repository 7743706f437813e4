package dev.mallard.family.deploy;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** A family's operations for probing a chain and deploying the contracts. */
public interface Deployments {
  /** Returns the command-line options that this family supports, and some other family does not. */
  List<String> ownOptions();

  /**
   * Checks whether a chain can be bridged, without sending a transaction. Throws {@code
   * UnrecognizedNodeException} if the node may belong to another family.
   *
   * @param profile the settings that override detected ones, by name
   */
  Assessment probe(URI rpc, Map<String, String> profile, Feedback feedback) throws IOException;

  /**
   * Connects to the request's chain. Throws {@code UnrecognizedNodeException} if the node may
   * belong to another family.
   */
  DeployTarget open(DeployRequest request, Feedback feedback) throws IOException;
}
