package dev.mallard.cli.validator;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.StatusJson;
import dev.mallard.node.api.json.StreamJson;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/** Asks a node for the bundles that it holds and its chain has not executed. */
final class HeldBundles {
  private HeldBundles() {}

  /**
   * Returns the number of unexecuted bundles that the node holds, if its key has left the validator
   * set. It returns empty if that number is unknown. The node of a key that has not left must keep
   * running anyway, and is not asked.
   */
  static OptionalLong count(NodeConfig node, BridgeAddress key, EpochOutlook outlook) {
    if (outlook.epoch() == 0) {
      return OptionalLong.of(0); // No bundle arrives before the first epoch.
    }
    if (!outlook.member(key).orElseThrow().hasLeft()) {
      return OptionalLong.empty();
    }
    try {
      return Json.read(NodeApi.of(node.api()).read("/v1/status"), StatusJson.class)
          // After a key rotation, the new node may listen on the old node's port.
          .filter(status -> status.node().key().equals(key.toHex()))
          .map(status -> count(status, node.remotes().size()))
          .orElse(OptionalLong.empty());
    } catch (IOException noStatus) {
      return OptionalLong.empty();
    }
  }

  private static OptionalLong count(StatusJson status, int remotes) {
    List<StreamJson.Destination> incoming =
        status.streams().stream().flatMap(stream -> stream.destinationSide().stream()).toList();
    // A node that is still starting does not list all of its streams.
    return status.ready() || incoming.size() >= remotes
        ? OptionalLong.of(
            incoming.stream().mapToLong(side -> Math.max(0, side.held() - side.executed())).sum())
        : OptionalLong.empty();
  }
}
