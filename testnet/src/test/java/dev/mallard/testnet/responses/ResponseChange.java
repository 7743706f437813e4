package dev.mallard.testnet.responses;

import dev.mallard.testnet.repeat.ObservedChain;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** One way in which an endpoint's response may differ from the usual one. */
interface ResponseChange {
  /** Returns the changes that apply to a chain's family. */
  static List<ResponseChange> of(ObservedChain chain) {
    return chain instanceof ObservedChain.Algorand
        ? List.of(AlgodChange.values())
        : Stream.<ResponseChange>concat(Stream.of(Variation.values()), Stream.of(Loss.values()))
            .toList();
  }

  /** Returns whether a reader's result must stay exactly the same. */
  boolean keepsMeaning();

  default boolean isStale() {
    return equals(Loss.STALE) || equals(AlgodChange.STALE);
  }

  /**
   * Returns the changed response, which equals the true one if this change does not concern it.
   *
   * @param response the true response, which this method may modify
   * @param earlier the block at which a stale backend stands
   */
  JsonObject apply(RpcCall call, JsonObject response, long earlier, RpcCall.Upstream chain);
}
