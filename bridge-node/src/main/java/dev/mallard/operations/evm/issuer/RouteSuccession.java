package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of a token route and of the successor that replaces it, and the steps that follow from
 * that state. A successor copies the route's tokens, roles and limits. It reads each counterpart's
 * address and decimals from that counterpart itself, so it repairs a wrong {@link RouteLink}.
 *
 * @param target the chain files of the bridge that the successor uses
 * @param next the successor's contracts that exist
 */
public record RouteSuccession(
    KnownChains chains,
    KnownChains target,
    AccountKey key,
    LinkedRoute route,
    SequencedMap<RsmId, RouteEnd> next) {

  /** Plans the issuer's steps on the chain of one of the old route's contracts. */
  @FunctionalInterface
  public interface Phase {
    List<Step> plan(RouteEnd old, Wallet issuer) throws IOException;
  }

  /**
   * Reads the route of a contract, and finds the successors of earlier runs.
   *
   * @param created the successors that this run has deployed
   */
  public static RouteSuccession read(
      KnownChains chains,
      KnownChains target,
      AccountKey key,
      RouteEnd first,
      Map<RsmId, BridgeAddress> created)
      throws IOException {
    // Opening a wallet finishes an interrupted run's transaction, which must precede all reads.
    for (RsmId chain : new RouteSearch(chains).around(List.of(first)).byChain().keySet()) {
      Wallet _ = chains.wallet(chain, key);
    }
    RouteSearch search = new RouteSearch(chains);
    LinkedRoute route =
        search.around(List.of(search.read(first.id(), first.address()).orElseThrow()));
    var succession = new RouteSuccession(chains, target, key, route, new LinkedHashMap<>());
    for (RouteEnd old : route.ends()) {
      if (old.isOf050()) {
        throw new Refusal(
            old.label() + " is a contract of release 0.5.0, which cannot have a successor");
      }
      if (old.awaitsHandOver()) {
        throw new Refusal(
            old.label()
                + " is itself a successor, and does not have the token yet: give its predecessor's address");
      }
      succession
          .findSuccessor(old, Optional.ofNullable(created.get(old.id())))
          .ifPresent(found -> succession.next.put(old.id(), found));
    }
    return succession;
  }

  /**
   * Finds the existing successor of an old contract. Any account can deploy a contract that names a
   * predecessor, so a candidate counts only if its creation is proven, with the old contract's
   * issuer.
   */
  private Optional<RouteEnd> findSuccessor(RouteEnd old, Optional<BridgeAddress> created)
      throws IOException {
    RouteSearch search = new RouteSearch(target);
    if (!target.has(old.id())) {
      throw new Refusal(
          "give the new bridge's file of " + chainLabel(old.id()) + " with --successor");
    }
    Optional<BridgeAddress> heir = old.successor();
    if (heir.isPresent()) {
      return Optional.of(
          search
              .read(old.id(), heir.get())
              .orElseThrow(() ->
                  new Refusal(
                      old.label()
                          + " has a successor on another bridge: give that bridge's files with --successor")));
    }
    Set<BridgeAddress> candidates = new LinkedHashSet<>(created.stream().toList());
    candidates.addAll(target.file(old.id()).applications().routes());
    SetupSteps.createdEarlier(chains.wallet(old.id(), key)).ifPresent(candidates::add);
    BridgeAddress issuer = old.roles().issuer();
    for (BridgeAddress address : candidates) {
      Optional<RouteEnd> end = search.read(old.id(), address);
      if (end.isPresent()
          && end.get().contract().predecessor().equals(Optional.of(old.address()))
          && end.get().roles().issuer().equals(issuer)
          && Creation.of(end.get()).firstOwner().equals(issuer)) {
        return end;
      }
    }
    return Optional.empty();
  }

  /** Returns the old contracts that have not handed over their token yet. */
  public List<RouteEnd> remaining() {
    return route.ends().stream().filter(old -> old.successor().isEmpty()).toList();
  }

  /** Returns the account that controls the token on an old contract's chain. */
  public BridgeAddress issuerOn(RouteEnd old) {
    return (old.successor().isPresent() ? nextOf(old) : old).roles().issuer();
  }

  /**
   * Returns the old contracts that {@code old} is linked with in both directions. Its successor is
   * to be linked with their successors.
   */
  public List<RouteEnd> peersOf(RouteEnd old) {
    return route.ends().stream()
        .filter(peer -> old.links().containsKey(peer.id()) && peer.links().containsKey(old.id()))
        .toList();
  }

  /** Fails unless the successor's bridge connects all chains that the route links. */
  public void requireConnections() throws IOException {
    for (RouteEnd old : route.ends()) {
      target.requireContracts2(old.id());
      if (peersOf(old).isEmpty()) {
        throw new Refusal(
            old.label()
                + " has no link that a readable contract returns: first link it with `mallard route deploy`");
      }
      for (RouteEnd peer : peersOf(old)) {
        if (!target.verifyConnection(old.id(), peer.id())) {
          throw new Refusal(
              "the successor's bridge does not connect "
                  + chainLabel(old.id())
                  + " and "
                  + chainLabel(peer.id()));
        }
      }
    }
  }

  /** Plans the missing contracts, which any account may deploy. */
  public List<Plan> planDeployments(SetupSteps.Recorder recorder) throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (RouteEnd old : route.ends()) {
      if (!next.containsKey(old.id())) {
        Wallet wallet = chains.wallet(old.id(), key);
        wallet.requireSigner(
            "a Safe's batch cannot create a contract: first run this command with the --key of any funded account in place of --export and --account");
        WantedEnd wanted = new WantedEnd(old.id(), old.custody(), old.token(), old.roles());
        plans.add(
            wallet.plan(
                List.of(
                    wanted.deployment(target.open(old.id()), wallet, recorder, old.address()))));
      }
    }
    return plans;
  }

  /**
   * Plans to link an old contract's successor with the successors on the other chains. They take no
   * transfers until {@link #open} has run.
   */
  public List<Step> link(RouteEnd old, Wallet issuer) throws IOException {
    List<Step> steps = new ArrayList<>();
    RouteEnd heir = nextOf(old);
    for (RouteEnd peer : peersOf(old)) {
      RsmId remote = peer.id();
      long gas = Math.max(linkOf(old, remote).arrivalGas(), RouteEnd.neededOn(peer.chain()).gas());
      steps.add(heir.link(issuer, nextOf(peer), old.rate(remote)));
      steps.add(heir.setArrivalGas(issuer, remote, ArrivalTarget.atLeast(gas)));
    }
    return concerning("the successor", steps);
  }

  /** Stops new transfers over an old contract. Those on their way are still paid or refunded. */
  public List<Step> close(RouteEnd old, Wallet issuer) {
    return concerning(
        "the route in use",
        old.links().keySet().stream().map(remote -> old.setOpen(issuer, remote, false)).toList());
  }

  /**
   * Prefixes each step's description with the contract that it concerns, because one plan changes
   * both the old contract and its successor.
   */
  private static List<Step> concerning(String contract, List<Step> steps) {
    return steps.stream()
        .map(step ->
            step.shownAs("for " + contract + ", " + step.description(), step.permanentEffects()))
        .toList();
  }

  /**
   * Plans to hand the token to the successor. The steps first copy the old contract's roles, limits
   * and pauses, which may have changed since the successor was linked.
   */
  public List<Step> handOver(RouteEnd old, Wallet issuer) throws IOException {
    List<Step> steps = new ArrayList<>();
    if (old.successor().isPresent()) {
      return steps;
    }
    RouteEnd heir = nextOf(old);
    steps.add(heir.setRoles(issuer, old.roles()));
    for (RouteEnd peer : peersOf(old)) {
      steps.add(heir.setLimit(issuer, peer.id(), old.rate(peer.id())));
      if (linkOf(old, peer.id()).isPaused()) {
        steps.add(heir.setPaused(issuer, peer.id(), true));
      }
    }
    Step handOver =
        new Step(
                "hand the token to the successor " + heir.label(),
                () -> old.contract().successor().isPresent(),
                issuer.transaction(
                    EncodedCall.toRoute(
                        old.address(), contract -> contract.handOver(heir.address().toHex()))))
            .permanent(old.label() + " never sends, pays or refunds again");
    for (RsmId gone : route.unread().keySet()) {
      handOver =
          handOver.permanent(
              "tokens on " + chainLabel(gone) + ", or on their way there, can never return");
    }
    steps.add(handOver);
    return steps;
  }

  /**
   * Plans to open a successor for transfers with each chain whose {@link RouteLink}s are right in
   * both directions. It skips a link that the successor has already used.
   */
  public List<Step> open(RouteEnd old, Wallet issuer) {
    RouteEnd heir = nextOf(old);
    return usedPeersOf(old)
        .map(this::nextOf)
        .filter(peer -> heir.successor().isEmpty() && isMutual(heir, peer))
        .filter(peer -> !linkOf(heir, peer.id()).isPermanent())
        .map(peer -> heir.setOpen(issuer, peer.id(), true))
        .toList();
  }

  /**
   * Plans to open an old contract for transfers again, with each chain whose {@link RouteLink}s are
   * right in both directions.
   */
  public List<Step> reopen(RouteEnd old, Wallet issuer) {
    return usedPeersOf(old)
        .filter(peer -> isMutual(old, peer))
        .map(peer -> old.setOpen(issuer, peer.id(), true))
        .toList();
  }

  /**
   * Returns the counterparts with which transfers may be opened while the route is being replaced.
   * A contract that has never carried a transfer is left out. Only {@code mallard route deploy}
   * opens it, after checking that locked tokens back its token's supply.
   */
  private Stream<RouteEnd> usedPeersOf(RouteEnd old) {
    return peersOf(old).stream()
        .filter(peer ->
            (old.isUsed() && peer.isUsed())
                || linkOf(old, peer.id()).isPermanent()
                || linkOf(peer, old.id()).isPermanent());
  }

  private static boolean isMutual(RouteEnd one, RouteEnd other) {
    return one.describes(other) && other.describes(one);
  }

  private RouteEnd nextOf(RouteEnd old) {
    return Objects.requireNonNull(next.get(old.id()));
  }

  private static RouteLink linkOf(RouteEnd end, RsmId remote) {
    return Objects.requireNonNull(end.links().get(remote));
  }
}
