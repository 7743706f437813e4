package dev.mallard.family.setup;

import dev.mallard.family.chain.ChainDescriptor;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A family's operations for writing a new node's configuration. */
public interface NodeSetup {
  /** Returns the key of {@code [chain]} that lists the URLs of the operator's chain nodes. */
  String urlsKey();

  /** Returns whether the family's chain nodes take an API token. */
  boolean takesRpcToken();

  /** Returns the lines of {@code [chain]} for a node that reaches its chain at {@code rpc}. */
  String chainKeys(ChainDescriptor chain, URI rpc);

  /** Returns the lines of the chain's {@code [[remote]]} table. */
  String remoteKeys(ChainDescriptor chain);

  /** Returns the lines that tell the operator of a new node how to join. */
  List<String> nextSteps();

  /** Returns a restriction on the use of a new bridge key, if the family has one. */
  default Optional<String> keyWarning() {
    return Optional.empty();
  }
}
