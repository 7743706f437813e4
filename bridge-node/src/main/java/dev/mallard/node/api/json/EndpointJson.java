package dev.mallard.node.api.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An RPC endpoint, as the OpenAPI schema {@code Endpoint} defines it.
 *
 * @param state the endpoint's state; empty if the connector tracks none
 */
public record EndpointJson(
    String url,
    boolean active,
    long failures,
    String lastError,
    Optional<String> state,
    Optional<String> detail) {

  /**
   * Returns one element per RPC endpoint, combining its failure counters and its state by URL. The
   * URLs have their credentials removed, so several endpoints can have the same URL; those are
   * matched in list order.
   */
  static List<EndpointJson> all(List<ChainHealth.Endpoint> counters, List<EndpointStatus> states) {
    List<ChainHealth.Endpoint> unpaired = new ArrayList<>(counters);
    List<EndpointJson> endpoints = new ArrayList<>();
    for (EndpointStatus status : states) {
      Optional<ChainHealth.Endpoint> own =
          unpaired.stream().filter(row -> row.url().equals(status.url())).findFirst();
      own.ifPresent(unpaired::remove);
      endpoints.add(
          new EndpointJson(
              status.url(),
              status.isInUse(),
              own.map(ChainHealth.Endpoint::failures).orElse(0L),
              own.map(ChainHealth.Endpoint::lastError).orElse(""),
              Optional.of(Json.word(status.state())),
              Optional.of(status.detail()).filter(text -> !text.isEmpty())));
    }
    unpaired.forEach(row -> endpoints.add(withoutState(row)));
    return endpoints;
  }

  private static EndpointJson withoutState(ChainHealth.Endpoint row) {
    return new EndpointJson(
        row.url(),
        row.active(),
        row.failures(),
        row.lastError(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Returns whether the node reports a fault for this endpoint. An unknown state, as a newer node
   * may send, counts as a fault.
   */
  @JsonIgnore
  public boolean isFaulty() {
    return state.isPresent()
        && Arrays.stream(EndpointStatus.State.values())
            .noneMatch(known -> known.isSound() && Json.word(known).equals(state.get()));
  }
}
