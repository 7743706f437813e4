package dev.mallard.operations.flow.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.AcceptedRisks;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.text.Plural;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Lists delayed payouts or plans their release, one chain at a time, for {@code mallard release}.
 */
public final class PayoutRelease {
  private final ClaimChains chains;
  private final ForgeryCheck forgeries;
  private final Request request;
  private final AcceptedRisks risks;
  private final Feedback out;
  private final Consumer<String> onError;

  private final List<Listed> listed = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private boolean isAnyFound;
  private boolean isRefused;

  /**
   * The payouts that the user has chosen. With neither a number nor a transfer, these are all.
   *
   * @param typed the number or the transfer's ID, as the user has written it
   */
  public record Request(
      Optional<String> typed,
      Optional<BigInteger> number,
      Optional<MessageId> transfer,
      boolean isListing) {}

  record Document(boolean ok, List<Listed> payouts, List<String> errors) {}

  record Listed(
      RsmId chain,
      Optional<BigInteger> number,
      long remote,
      long index,
      String token,
      BigInteger amount,
      String recipient,
      boolean ready,
      Optional<Instant> readyAt,
      Optional<String> obstacle,
      String name,
      String account,
      Optional<BridgeAddress> route) {}

  /** Creates a run. {@code onError} receives each failure that does not stop the other chains. */
  public PayoutRelease(
      ClaimChains chains,
      ForgeryCheck forgeries,
      Request request,
      AcceptedRisks risks,
      Feedback out,
      Consumer<String> onError) {
    this.chains = chains;
    this.forgeries = forgeries;
    this.request = request;
    this.risks = risks;
    this.out = out;
    this.onError = onError;
  }

  /** Lists a chain's payouts, or only the given number of the largest of each token and source. */
  public void list(RsmId id, Optional<Integer> largest) throws IOException {
    Deployment chain = chains.get(id);
    List<Payout> payouts = find(chain);
    isAnyFound |= !payouts.isEmpty();
    List<Payout> shown = largest.map(count -> largestOf(payouts, count)).orElse(payouts);
    show(chain, shown);
    if (shown.size() < payouts.size()) {
      out.println(
          "Not shown: "
              + Plural.of(payouts.size() - shown.size(), "smaller payout")
              + " on "
              + chain.label()
              + ".");
    }
  }

  /**
   * Returns whether the user has selected payouts by a number or a transfer's ID, and no release
   * has been refused.
   */
  public boolean isNamedAndReady() {
    return isNamed() && !isRefused;
  }

  /** Takes note of what the executor has done with a plan. */
  public void onExecuted(Execution end) {
    isRefused |= end instanceof Execution.Declined;
    if (end instanceof Execution.Skipped(String reason)) {
      out.warn(reason);
    }
  }

  /** Reports a chain's failure, or rethrows it if the user has named the payouts. */
  public void onFailure(ChainDescriptor file, IOException failure) throws IOException {
    if (isNamed()) {
      throw failure;
    }
    reportError(file.label() + ": " + failure.getMessage());
  }

  /** Returns the result over all chains. */
  public Report report() {
    List<String> lines = new ArrayList<>();
    if (!isAnyFound && errors.isEmpty()) {
      lines.add(
          !isNamed()
              ? "No payout is waiting."
              : "No payout is waiting for "
                  + request.typed().orElseThrow()
                  + ": it has not arrived, or was paid or cancelled.");
      request.transfer().ifPresent(_ -> lines.add(ClaimChains.IGNORED_PAYOUTS));
    }
    if (!listed.isEmpty()) {
      lines.add(
          "This list does not show whether a payout is genuine: even a ready one may be forged."
              + " `mallard audit` checks for forgeries.");
    }

    boolean isMissing = isNamed() && !isAnyFound && !request.isListing();
    return Report.of(
        lines,
        new Document(errors.isEmpty(), listed, errors),
        errors.isEmpty() && !isRefused && !isMissing);
  }

  private boolean isNamed() {
    return request.typed().isPresent();
  }

  private void reportError(String error) {
    errors.add(error);
    onError.accept(error);
  }

  /**
   * Plans to release the payer's chain's payouts that are ready, and reports the others.
   *
   * @param to the account to which the owner redirects its payout
   */
  public Optional<Plan> plan(Planner payer, Optional<AccountAddress> to) throws IOException {
    Deployment chain = payer.deployment();
    List<Payout> payouts = find(chain);
    isAnyFound |= !payouts.isEmpty();
    Optional<String> alternateRecipient = to.map(AccountAddress::text);
    List<Payout> ready = new ArrayList<>();
    for (Payout payout : payouts) {
      Optional<String> obstacle = payer.tokenBridge().releaseObstacle(payout, alternateRecipient);
      if (obstacle.isEmpty() && !isNamed()) {
        obstacle = chain.tokenBridge().releaseObstacle(payout);
      }
      if (obstacle.isEmpty() && !isNamed()) {
        obstacle = payer.tokenBridge().costObstacle(payout);
      }
      if (obstacle.isEmpty()) {
        ready.add(payout);
      } else {
        isRefused |= isNamed();
        out.println(ClaimText.unreleasable(payout, chain.label(), obstacle.get()));
        if (isNamed() && payer.tokenBridge().cancelRefused(payout).isPresent()) {
          out.println(
              "Its recipient can cancel it now, and any other account after seven days, so that"
                  + (" the transfer is refunded:  mallard claim " + payout.name()));
        }
      }
    }
    ready.removeAll(unconfirmed(chain, ready));
    if (ready.isEmpty()) {
      return Optional.empty();
    }
    if (to.isPresent() && !mayReceive(chain, ready.getFirst(), to.get())) {
      isRefused = true;
      return Optional.empty();
    }
    return Optional.of(
        isNamed()
            ? payer.tokenBridge().release(ready, alternateRecipient)
            : payer.tokenBridge().releaseUnselected(ready));
  }

  private List<Payout> find(Deployment chain) throws IOException {
    if (request.transfer().isPresent()) {
      return chains.payouts(chain.id(), request.transfer().get());
    }
    if (request.number().isEmpty()) {
      return chains.allPayouts(chain.id(), Payout.Selection.ALL, this::reportError);
    }
    return chain.tokenBridge().payoutsOf(Payout.Selection.ALL).stream()
        .filter(payout -> request.number().equals(payout.number()))
        .toList();
  }

  /**
   * Returns the {@code count} largest payouts of each token and source chain. Each token has its
   * own ranking, because amounts of different tokens cannot be compared.
   */
  private static List<Payout> largestOf(List<Payout> payouts, int count) {
    return payouts.stream()
        .collect(
            Collectors.groupingBy(
                payout -> List.of(payout.remote(), payout.token()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .flatMap(group ->
            group.stream().sorted(Comparator.comparing(Payout::amount).reversed()).limit(count))
        .toList();
  }

  /**
   * Returns whether a payout may be redirected to the account of {@code --to}. The user must accept
   * the risk if it is a contract. The source chain is not read.
   */
  private boolean mayReceive(Deployment chain, Payout payout, AccountAddress account)
      throws IOException {
    boolean isOwn = chain.file().hasContract(account.address());
    if (!isOwn && !chain.isContract(account.address())) {
      return true;
    }
    var stream = new StreamWarning(new StreamId(new RsmId(payout.remote()), chain.id()));
    Finding found = isOwn ? stream.bridgeContract(account.text()) : stream.contract(account.text());
    return risks.review(List.of(found.withSeverity(Severity.RISK)));
  }

  /**
   * Reports and returns the payouts that may be forged. The payer's own payouts are never among
   * them, and neither is a payout that has been compared with the transfer that the user named.
   */
  private Set<Payout> unconfirmed(Deployment chain, List<Payout> payouts) throws IOException {
    if (request.transfer().isPresent() && chain.family().tickets().isEmpty()) {
      return Set.of();
    }
    List<Payout> others = payouts.stream().filter(payout -> !chains.isOwn(payout)).toList();
    List<Payout> refused = new ArrayList<>();

    for (long remote : others.stream().map(Payout::remote).distinct().toList()) {
      var doubt = forgeries.of(new StreamId(new RsmId(remote), chain.id()));
      if (doubt.isPresent() && !risks.accepts(doubt.get().code().id())) {
        others.stream().filter(payout -> payout.remote() == remote).forEach(refused::add);
        reportError(
            ("other accounts' payouts from " + chains.label(remote) + " on " + chain.label())
                + (" were not released, because " + doubt.get().refusal()));
      }
    }
    return Set.copyOf(refused);
  }

  private void show(Deployment chain, List<Payout> payouts) throws IOException {

    for (Payout payout : payouts) {
      Optional<String> obstacle = chain.tokenBridge().releaseObstacle(payout);
      out.println(
          "Payout "
              + payout.name()
              + " on "
              + chain.label()
              + ", from "
              + chains.label(payout.remote())
              + ": "
              + TokenText.amount(chain, payout.token(), payout.amount())
              + " to "
              + payout.owner()
              + payout.route().map(route -> ", by the route " + route.toHex()).orElse(""));
      out.println("  " + obstacle.map(why -> "waits: " + why).orElse("ready"));
      listed.add(
          new Listed(
              payout.chain(),
              payout.number(),
              payout.remote(),
              payout.index(),
              payout.token().toHex(),
              payout.amount(),
              payout.recipient().toHex(),
              obstacle.isEmpty(),
              payout.readyAt().filter(_ -> !payout.awaitsVerifier()),
              obstacle,
              payout.name(),
              payout.owner(),
              payout.route()));
    }
  }
}
