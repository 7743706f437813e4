package dev.mallard.node.api.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.Funds;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** A node's status, as the OpenAPI schema {@code Status} defines it. */
public record StatusJson(
    @JsonProperty(required = true) Node node,
    String version,
    String startedAt,
    long startedMillis,
    long uptimeSeconds,
    boolean ready,
    @JsonProperty(required = true) Chain chain,
    Optional<CoverageJson> coverage,
    List<StreamJson> streams,
    List<IndexJson> index,
    List<OverdueJson> overdue,
    List<NodeStatus.Health> health) {

  /** The node's identity and stake. */
  public record Node(
      String id, long rsm, int index, String key, String stake, String totalStake, long epoch) {}

  /** The state of the node's local chain. */
  public record Chain(
      long id,
      Optional<Head> latest,
      Optional<Head> finalized,
      Optional<String> seenAt,
      Optional<Long> seenMillis,
      Optional<Long> seenSecondsAgo,
      Optional<Submitter> submitter,
      long suspectReads,
      List<EndpointJson> endpoints) {}

  /** The account that pays for deliveries. */
  public record Submitter(
      String account, BigInteger balanceWei, BigInteger deliveryWei, Optional<Display> display) {
    /** The account and its balance in the notation of a chain that does not use hex. */
    public record Display(String account, String balance) {}

    static Submitter of(Funds funds, ChainTraits traits) {
      return new Submitter(
          funds.account().toHex(),
          funds.balance(),
          funds.delivery(),
          traits
              .family()
              .map(_ ->
                  new Display(
                      traits.notation().account(funds.account()),
                      funds.balanceIn(traits.currency()))));
    }
  }

  /**
   * A block of the local chain. Its age is computed from the block's timestamp, and is 0 if the
   * chain's clock is ahead of the node's.
   */
  public record Head(long number, String hash, String at, long ageSeconds) {
    static Head of(BlockHead head, long nowMillis) {
      long seconds = head.timestampSeconds();
      long age = Math.max(0, nowMillis / 1_000 - seconds);
      return new Head(
          head.ref().number(), head.ref().hash().toHex(), Json.timeOfSeconds(seconds), age);
    }
  }

  /** Returns the node's current status. */
  public static StatusJson of(NodeView view, long nowMillis) {
    NodeStatus status = view.status();
    NodeStatus.Identity self = status.identity();
    return new StatusJson(
        new Node(
            self.name(),
            self.rsm().value(),
            self.index(),
            self.key().toHex(),
            self.stake().toString(),
            self.total().toString(),
            self.epoch().number()),
        status.version(),
        Json.timeOfMillis(status.startedMillis()),
        status.startedMillis(),
        Math.max(0, nowMillis - status.startedMillis()) / 1_000,
        view.unhealthy().isEmpty(),
        chain(self.rsm(), status.chain(), view, nowMillis),
        Optional.of(CoverageJson.of(view.coverage())),
        StreamJson.all(status, view.waits()),
        view.indexStatus().streams().stream().map(IndexJson::of).toList(),
        view.overdue().stream().map(OverdueJson::of).toList(),
        status.health());
  }

  /**
   * Returns the warning that a message of the stream has waited much longer than usual, or empty if
   * there is none.
   */
  public Optional<OverdueJson> overdueIn(StreamJson stream) {
    return overdue.stream().filter(late -> late.stream().equals(stream.id())).findFirst();
  }

  private static Chain chain(RsmId id, NodeStatus.Chain chain, NodeView view, long nowMillis) {
    Optional<Long> seen = Json.unlessZero(chain.seenMillis());
    return new Chain(
        id.value(),
        chain.latest().map(head -> Head.of(head, nowMillis)),
        chain.finalized().map(head -> Head.of(head, nowMillis)),
        seen.map(Json::timeOfMillis),
        seen,
        seen.map(millis -> Math.max(0, nowMillis - millis) / 1_000),
        chain.funds().map(own -> Submitter.of(own, view.traits().of(id))),
        chain.health().suspectReads(),
        EndpointJson.all(chain.health().endpoints(), view.endpoints()));
  }
}
