package dev.mallard.cli.governance;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.holder.AcceptOption;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.flow.audit.Containment;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import dev.mallard.watcher.evidence.DataFolder;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Keeps a command from ending a pause that may hold back a forgery. It refuses if it finds a
 * forgery, and also if it cannot rule one out.
 */
public final class ResumeGuard extends CommandSupport {
  private static final String OVERRIDE = "--despite-forgery";
  private static final String NO_EVIDENCE = "no-evidence";

  @Option(
      names = OVERRIDE,
      description =
          "Resume although a forgery was found, and is not contained. The forgers may then take all tokens.")
  private boolean acceptsForgery;

  @Mixin private AcceptOption accept = new AcceptOption();
  @Mixin private EvidenceOptions evidence = new EvidenceOptions();

  /** The contract whose pause would end. */
  private enum Target {
    TOKEN_BRIDGE,
    INBOX,
    APPLICATION
  }

  boolean accepts(String code) {
    return accept.accepts(code);
  }

  EvidenceOptions evidence() {
    return evidence;
  }

  /**
   * Fails unless the pauses of a chain's bridge contracts for one remote chain may end.
   *
   * @param remote any 64-bit id, because an Outbox can be opened to a chain that cannot exist
   * @param files all known chain files
   */
  void check(Deployment chain, BigInteger remote, List<Part> parts, List<ChainDescriptor> files)
      throws IOException {
    if (remote.longValue() <= 0) {
      return;
    }
    RsmId source = new RsmId(remote.longValue());
    if (parts.contains(Part.TOKEN_BRIDGE)) {
      new Check(chain, source, Target.TOKEN_BRIDGE, files).run(Optional.empty());
    } else if (parts.contains(Part.INBOX) && !chain.pause(Part.TOKEN_BRIDGE, remote).isActive()) {
      // Resuming the Inbox needs the check only if the TokenBridge is not paused, because that
      // pause would hold back the payouts anyway.
      new Check(chain, source, Target.INBOX, files).run(Optional.empty());
    }
  }

  /**
   * Fails unless it is safe for a gas pool, which sells the native token to recipients, to resume
   * paying for a remote chain's messages.
   */
  public void checkApplication(
      Deployment chain, RsmId remote, List<? extends ChainDescriptor> files) throws IOException {
    new Check(chain, remote, Target.APPLICATION, List.copyOf(files)).run(Optional.empty());
  }

  /**
   * Fails unless it is safe for a token route to resume paying for a remote chain's messages. The
   * check also covers the payouts that wait in the route, which may be forged.
   */
  public void checkRoute(
      Deployment chain, RoutePort route, RsmId remote, List<? extends ChainDescriptor> files)
      throws IOException {
    new Check(chain, remote, Target.APPLICATION, List.copyOf(files)).run(Optional.of(route));
  }

  /** Checks one incoming stream for a forgery before its pause ends. */
  private final class Check {
    private final Deployment chain;
    private final RsmId remote;
    private final Target target;
    private final List<ChainDescriptor> files;
    private final Optional<ChainDescriptor> source;
    private final List<String> unchecked = new ArrayList<>();

    Check(Deployment chain, RsmId remote, Target target, List<ChainDescriptor> files) {
      this.chain = chain;
      this.remote = remote;
      this.target = target;
      this.files = files;
      this.source = ChainDescriptor.find(files, remote);
    }

    void run(Optional<RoutePort> route) throws IOException {
      if (!chain.inbox().stream(remote).isConnected()) {
        return;
      }
      // Without the source's chain file, match the watchers' folders by the destination's Inbox
      // alone.
      List<DataFolder> folders =
          evidence.covering(source.orElse(chain.file()), chain.file(), files);
      Containment containment = new Containment(chain, remote, openSource(), unchecked::add);
      List<String> signs = signs(containment, proofsIn(folders));
      List<String> risks = signs.isEmpty() && !folders.isEmpty() ? List.of() : risks(containment);
      List<String> reasons = new ArrayList<>();
      if (!signs.isEmpty() && !risks.isEmpty()) {
        reasons.addAll(signs);
        reasons.addAll(risks);
      }
      try {
        if (route.isPresent()) {
          forgedPayouts(containment, route.get(), !signs.isEmpty()).ifPresent(reasons::add);
        } else if (target != Target.APPLICATION && reasons.isEmpty()) {
          containment.rewoundPayouts().ifPresent(reasons::add);
        }
      } catch (IOException unreadable) {
        onUnreadable(unreadable);
      }
      if (!reasons.isEmpty()) {
        onForgery(remote, chain.id(), reasons);
        return;
      }
      // Refunds that a forgery in the opposite stream has caused block only the TokenBridge's
      // resumption. The Inbox must resume first, so that they can be delivered and cancelled.
      Optional<String> refunds =
          target == Target.TOKEN_BRIDGE ? containment.provokedRefunds() : Optional.empty();
      if (refunds.isPresent()) {
        onForgery(chain.id(), remote, List.of(refunds.get()));
        return;
      }
      requireAcceptedDoubts(/* lacksEvidence= */ folders.isEmpty() && !risks.isEmpty());
    }

    private Optional<String> forgedPayouts(
        Containment containment, RoutePort route, boolean isForged) throws IOException {
      if (!isForged && chain.pin(remote, Snapshot.Scope.STREAMS).trust().replacements() == 0) {
        return Optional.empty();
      }
      return Optional.of(containment.forgedPayouts(route, isForged).size())
          .filter(count -> count > 0)
          .map(count ->
              ("the route holds " + Plural.of(count, "forged payout") + ", which")
                  + (" `mallard route cancel --all-from " + remote + " --at " + chain.id())
                  + (" --route " + route.address().toHex() + "` cancels")
                  + " along with that chain's genuine ones, whose senders must then claim refunds");
    }

    private Optional<Deployment> openSource() {
      try {
        ChainDescriptor file =
            source.orElseThrow(() -> new IOException("give that chain's file with --chain"));
        return Optional.of(openChains().open(file));
      } catch (IOException unreachable) {
        onUnreadable(unreachable);
        return Optional.empty();
      }
    }

    private void onUnreadable(IOException cause) {
      unchecked.add(stream() + " could not be checked for a forgery: " + cause.getMessage());
    }

    private String stream() {
      return "the stream from " + chainLabel(remote) + " to " + chain.label();
    }

    private List<String> proofsIn(List<DataFolder> folders) throws IOException {
      List<String> proofs = new ArrayList<>();
      for (DataFolder folder : folders) {
        folder
            .standing(remote, chain)
            .forEach(one -> proofs.add("a watcher's proof stands in " + folder.path(one.name())));
      }
      return proofs;
    }

    private List<String> signs(Containment containment, List<String> proofs) {
      try {
        return target == Target.APPLICATION
                && chain.pin(remote, Snapshot.Scope.STREAMS).trust().isRewinding()
            ? List.of("the Inbox has not finished its rewind")
            : containment.signs(proofs);
      } catch (IOException unreadable) {
        onUnreadable(unreadable);
        return proofs;
      }
    }

    /** Returns how a forgery, if there is one, could cause a loss after the resumption. */
    private List<String> risks(Containment containment) {
      try {
        return target == Target.APPLICATION
            ? List.of("the payouts of forged messages stay valid until a rewind has finished")
            : containment.risks();
      } catch (IOException unreadable) {
        return List.of("its payouts could not be checked: " + unreadable.getMessage());
      }
    }

    private void onForgery(RsmId forgers, RsmId victim, List<String> reasons) throws Refusal {
      String problem =
          ("a forgery from " + chainLabel(forgers) + " on " + chainLabel(victim))
              + (" is not contained:\n  " + String.join("\n  ", reasons));
      if (acceptsForgery) {
        warn(problem);
        return;
      }
      String runbook =
          Stream.concat(Stream.of(chain.file()), source.stream())
              .flatMap(file ->
                  Families.of(file).traits().texts().whyUnsupported(Feature.RECOVERY).stream())
              .findFirst()
              .orElse("`mallard recover status --from " + forgers + "`");
      throw new Refusal(
          ("not resumed, because " + problem + "\nFollow " + runbook)
              + (". To resume anyway and risk all tokens, add " + OVERRIDE + "."));
    }

    private void requireAcceptedDoubts(boolean lacksEvidence) throws Refusal {
      List<String> lines = new ArrayList<>();
      if (!unchecked.isEmpty() && !accepts(QuoteCode.STREAM_UNCHECKED.id())) {
        lines.addAll(unchecked);
        lines.add(
            "Fix that, or add --accept "
                + QuoteCode.STREAM_UNCHECKED.id()
                + " to resume without that check.");
      }
      if (lacksEvidence && !accepts(NO_EVIDENCE)) {
        lines.add(
            "Only a watcher sees entries that were delivered before they were sent. Give the data"
                + (" folder of a watcher of " + stream() + " with --evidence, or add --accept ")
                + (NO_EVIDENCE + " to resume without it."));
      }
      if (!lines.isEmpty()) {
        throw new Refusal(
            "not resumed, because a forgery cannot be ruled out:\n  " + String.join("\n  ", lines));
      }
    }
  }
}
