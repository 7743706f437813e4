package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Plans the links of a token route: the records by which each of its contracts names its
 * counterpart on another chain. This takes several passes. It first creates or corrects the links
 * in both directions, and opens them for transfers only once the chains show that they are right.
 */
final class RouteLinking {
  /**
   * The rate limit to set for each {@link RouteLink} that is missing or wrong. The key is the
   * stream from the chain that stores the link to the chain that it names.
   */
  private final SequencedMap<StreamId, Rate> missing = new LinkedHashMap<>();

  /** The {@link RouteLink}s that are missing, wrong, or not yet open for transfers. */
  private final List<StreamId> unfinished = new ArrayList<>();

  /**
   * Finds the {@link RouteLink}s that are missing, wrong or closed, between the chains that the
   * bridge connects.
   *
   * @param planned all of the route's chains whose files the command has
   */
  void find(
      KnownChains chains,
      LinkedRoute route,
      SequencedMap<RsmId, WantedEnd> planned,
      RouteRequest.Limits limits,
      Consumer<String> warnings)
      throws IOException {
    List<RsmId> all = List.copyOf(planned.keySet());
    for (WantedEnd end : planned.values()) {
      RsmId chain = end.chain();
      RouteEnd present = route.byChain().get(chain);
      boolean hasPeer = present != null && !present.links().isEmpty();
      for (RsmId remote : all.stream().filter(other -> !other.equals(chain)).toList()) {
        StreamId id = new StreamId(chain, remote);
        RouteLink link = present == null ? null : present.links().get(remote);
        if (link != null && !route.correctable().contains(id)) {
          if (link.stage() == RouteLink.Stage.CLOSED) {
            unfinished.add(id);
          }
        } else if (chains.verifyConnection(chain, remote)) {
          missing.put(
              id,
              present != null && link != null && limits.capacities().on(remote).isEmpty()
                  ? present.rate(remote)
                  : limits.rate(chain, end.custody().decimals(), end.roles(), remote));
          unfinished.add(id);
          hasPeer = true;
        } else if (all.indexOf(chain) < all.indexOf(remote)) {
          warnings.accept(
              (chainLabel(chain) + " and " + chainLabel(remote))
                  + " are not connected, so the token cannot go directly between them."
                  + " Repeat this command after their administrators have run `mallard connect`");
        }
      }
      if (!hasPeer) {
        throw new Refusal(
            chainLabel(chain)
                + " is connected with none of the route's other chains: "
                + Comparison.CONNECT);
      }
    }
    for (StreamId wrong : route.correctable()) {
      if (!missing.containsKey(wrong)) {
        throw new Refusal(
            ("the link on "
                    + chainLabel(wrong.source())
                    + " with "
                    + chainLabel(wrong.destination()))
                + " is wrong: to correct it, give --lock, --mint, --new or --reserve for both chains, which must be connected");
      }
    }
  }

  /**
   * Returns the {@link RouteLink}s that {@link #find} found missing, wrong or closed. Each is given
   * as the stream from the chain that stores it to the chain that it names.
   */
  List<StreamId> unfinished() {
    return List.copyOf(unfinished);
  }

  /** Returns those of the {@link #unfinished} links that are still not right and open. */
  List<StreamId> remaining(LinkedRoute route) {
    return unfinished.stream()
        .filter(id -> {
          RouteEnd end = route.byChain().get(id.source());
          RouteLink link = end == null ? null : end.links().get(id.destination());
          return link == null || !link.isOpen() || route.correctable().contains(id);
        })
        .toList();
  }

  /** Describes the steps that follow the deployments, for a dry run. */
  List<String> describeLinks(KnownChains chains, LinkedRoute route) throws IOException {
    List<String> steps = new ArrayList<>();
    for (StreamId id : missing.keySet()) {
      String place = "on " + chainLabel(id.source()) + ", ";
      String verb = route.correctable().contains(id) ? "correct the link with " : "link ";
      steps.add(place + verb + chainLabel(id.destination()));
      RouteEnd.describeRaise(chains.open(id.destination()))
          .ifPresent(gas -> steps.add(place + gas));
    }
    return steps;
  }

  /**
   * Returns the steps that a contract's issuer can take now to link it with {@code peer} and open
   * it for transfers. Executing them can make further steps possible.
   */
  List<Step> steps(LinkedRoute route, RouteEnd end, RouteEnd peer, Wallet issuer, boolean isFunded)
      throws IOException {
    StreamId id = new StreamId(end.id(), peer.id());
    Rate rate = missing.get(id);
    List<Step> steps = new ArrayList<>();
    if (!end.describes(peer)) {
      if (rate == null || !mayLink(route, end, peer, isFunded)) {
        return steps;
      }
      steps.add(end.link(issuer, peer, rate));
    }
    steps.add(end.setArrivalGas(issuer, peer.id(), RouteEnd.neededOn(peer.chain())));
    if (isFunded && unfinished.contains(id) && end.describes(peer) && mayOpen(route, end, peer)) {
      steps.add(
          end.setOpen(issuer, peer.id(), true)
              .permanent("from the link's first transfer on, " + peer.describeTrust()));
    }
    return steps;
  }

  private static boolean mayLink(LinkedRoute route, RouteEnd end, RouteEnd peer, boolean isFunded) {
    if (end.isOf050()) {
      // A contract of release 0.5.0 takes transfers as soon as it is linked, so it is linked only
      // after its peer. If the peer is of that release too, neither waits for the other.
      return isFunded
          && (peer.isOf050() ? route.correctable().isEmpty() : mayOpen(route, end, peer));
    }
    // Only one chain may lock the token. If {@code peer} locks it, this contract refuses to link
    // with {@code peer} while a wrong link still marks another chain as the locking chain.
    return peer.custody().mode() != RouteMode.LOCK
        || end.links().entrySet().stream()
            .noneMatch(one -> one.getValue().isLocking() && !one.getKey().equals(peer.id()));
  }

  /**
   * Returns whether transfers to {@code peer} may be allowed. Tokens can travel on from any chain
   * of the route, so no {@link RouteLink} opens while another one is wrong.
   */
  private static boolean mayOpen(LinkedRoute route, RouteEnd end, RouteEnd peer) {
    return peer.describes(end) && route.correctable().isEmpty();
  }
}
