package dev.mallard.cli.ledger;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.share.Mirror;
import dev.mallard.chain.etcd.share.Promotion;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import dev.mallard.chain.etcd.share.RevisionBump;
import dev.mallard.chain.etcd.share.Rules;
import dev.mallard.chain.etcd.share.Share;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.ExitCode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard mirror}: disaster recovery for etcd. */
@Command(
    name = "mirror",
    description = "Replicate an etcd cluster, and fail over to the copy after a disaster.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {LedgerStatusCommand.class, MirrorVerifyCommand.class},
    footer = {
      "",
      "A node must already run beside each member of both clusters: see mallard ledger init."
    })
public final class MirrorCommand extends CommandGroup {
  @Command(
      name = "start",
      description = {
        "Make one cluster the copy of another: first all keys, then every change.",
        "Run it again to resynchronize all keys, or with the two swapped after a promotion."
      },
      mixinStandardHelpOptions = true)
  int start(
      @Option(
              names = "--primary",
              paramLabel = "LEDGER",
              required = true,
              converter = LedgerOptions.Converter.class,
              description =
                  "A member of the primary and the bridge's prefix: http://host:2379/mallard/.")
          URI primaryUrl,
      @Option(
              names = "--copy",
              paramLabel = "LEDGER",
              required = true,
              converter = LedgerOptions.Converter.class,
              description = "The same for the copy, as a user who may change roles.")
          URI copyUrl,
      @Option(
              names = "--prefix",
              paramLabel = "FROM[=TO]",
              description =
                  "Keys to mirror, and their prefix on the copy. Repeatable (default: as before, or"
                      + " all keys).")
          @Nullable List<String> prefixes,
      @Option(
              names = "--overwrite",
              paramLabel = "ID",
              converter = LedgerOptions.ChainId.class,
              description =
                  "Allow the existing keys of the copy, which has this ID, to be replaced or deleted"
                      + " under these prefixes.")
          @Nullable Long overwritten,
      @Option(
              names = "--unfenced",
              description =
                  "Accept a copy without authentication, which cannot reject client writes.")
          boolean mayBeUnfenced,
      @Mixin SenderOptions sender)
      throws IOException {
    try (LedgerDesk primaryClient = LedgerOptions.open(primaryUrl);
        LedgerDesk copyClient = LedgerOptions.open(copyUrl)) {
      if (primaryClient.rsm().equals(copyClient.rsm())) {
        throw new IOException(
            "--primary and --copy are both chain "
                + primaryClient.rsm()
                + ": name two clusters with different IDs");
      }
      if (overwritten != null && overwritten != copyClient.rsm().value()) {
        throw new IOException(
            ("--copy is chain " + copyClient.rsm() + ", but --overwrite names chain " + overwritten)
                + ": check that --primary and --copy are not swapped");
      }
      Sharing primary =
          new Sharing(LedgerOptions.etcd(primaryClient), primaryClient, copyClient.rsm());
      sender.requireReliableWatches(primary.capacity().status());
      List<Share> shares =
          prefixes == null && primary.rules().isPrimary()
              ? primary.rules().shares()
              : Objects.requireNonNullElse(prefixes, List.of("")).stream()
                  .map(MirrorCommand::share)
                  .toList();
      Optional<List<String>> roles =
          Mirror.start(
              primary,
              new Sharing(LedgerOptions.etcd(copyClient), copyClient, primaryClient.rsm()),
              shares,
              overwritten != null,
              mayBeUnfenced);
      return done(
          "Chain "
              + copyClient.rsm()
              + " is the copy of chain "
              + primaryClient.rsm()
              + " now: "
              + shares,
          roles
              .map(revoked ->
                  "Only roles root and mallard may write to the copy"
                      + (revoked.isEmpty()
                          ? "."
                          : "; " + String.join(", ", revoked) + " lost write access."))
              .orElse("The copy cannot reject client writes; they are reported."),
          "Next: mallard mirror status PRIMARY COPY");
    } catch (IllegalArgumentException rejected) {
      throw new IOException(rejected.getMessage(), rejected);
    }
  }

  private static Share share(String prefix) {
    String[] parts = prefix.split("=", 2);
    return new Share(Key.of(parts[0]), Key.of(parts[parts.length - 1]), Share.Way.OUT);
  }

  @Command(
      name = "promote",
      description = {
        "Fence the primary, wait for its last changes, and make the copy the primary.",
        "If the primary is lost, give --accept unfenced-primary in place of --primary."
      },
      footer = {
        "",
        "Risks:",
        "  unfenced-primary   Writes that the old primary has not sent, or accepts later, are lost.",
        "  changes-in-flight  Do not wait: changes that could still arrive are lost.",
        "  partial-snapshot   The copy has only a part of the keys, or of a large transaction.",
        "  differing-keys     The keys in the copy's findings are missing or have other values.",
        "  resumed-watches    Without a revision bump, a client that resumes a watch misses changes.",
        "",
        "After the promotion, it exits with 75 until the revision is bumped."
      },
      mixinStandardHelpOptions = true)
  int promote(
      @Mixin LedgerOptions ledgerOptions,
      @Option(
              names = "--primary",
              paramLabel = "LEDGER",
              converter = LedgerOptions.Converter.class,
              description = "The primary to fence, as a user who may change roles.")
          @Nullable URI primaryUrl,
      @Option(
              names = "--accept",
              paramLabel = "RISK",
              split = ",",
              description = "Promote in spite of this risk. Repeatable.")
          @Nullable Set<Promotion.Risk> risks,
      @Option(
              names = "--quiet-seconds",
              paramLabel = "N",
              defaultValue = "" + Promotion.QUIET_SECONDS,
              description =
                  "If the primary still responds, no change may arrive for this long (default:"
                      + " ${DEFAULT-VALUE}).")
          int quietSeconds,
      @Option(
              names = "--with",
              paramLabel = "ID",
              converter = LedgerOptions.ChainId.class,
              description = LedgerOptions.WITH_DESCRIPTION)
          @Nullable Long with)
      throws IOException {
    require(quietSeconds >= 0, "--quiet-seconds is negative");
    return ledgerOptions.withClient(client -> {
      Sharing copy = LedgerOptions.sharing(client, with);
      Rules before = copy.rules();
      if (before.kind() != Rules.Kind.MIRROR) {
        throw new IOException(
            "chain "
                + client.rsm()
                + " is not a copy of chain "
                + copy.other()
                + ": there is nothing to promote");
      }
      Set<Promotion.Risk> accepted = Objects.requireNonNullElse(risks, Set.of());
      if (before.isCopy() && !accepted.contains(Promotion.Risk.CHANGES_IN_FLIGHT)) {
        println("Waiting until no more changes arrive ...");
      }
      boolean wasPromoted = before.isPrimary() && !copy.isPromotionUnfinished();
      RecoveryPoint point;
      try (LedgerDesk old =
          before.isCopy() && primaryUrl != null ? openPrimary(primaryUrl) : null) {
        Optional<Sharing> primary =
            old == null
                ? Optional.empty()
                : Optional.of(new Sharing(LedgerOptions.etcd(old), old, client.rsm()));
        point =
            new Promotion(copy, primary, accepted, Duration.ofSeconds(quietSeconds), this::warn)
                .run();
      }
      long findings = SharingStatus.of(copy, 1).findingsCount();
      if (wasPromoted) {
        println("Chain " + client.rsm() + " is already a primary.");
      } else {
        println(
            "Chain " + client.rsm() + " is the primary now, and accepts writes.",
            "Replicated from chain "
                + copy.other()
                + ": "
                + LedgerStatus.text(point)
                + (findings == 0
                    ? "."
                    : "; but " + findings + " keys may differ: `mirror status` names them."),
            "`mirror status` with both clusters counts any lost changes, and",
            "`mirror start --overwrite " + copy.other() + "` makes the former primary the copy.");
      }
      Optional<RevisionBump> bump = RevisionBump.pending(copy);
      bump.ifPresent(this::printRevisionBumpGuide);
      if (bump.isEmpty() || accepted.contains(Promotion.Risk.RESUMED_WATCHES)) {
        return ExitCode.OK;
      }
      println(
          "The failover is unfinished, so start no clients yet."
              + (bump.get().isKubernetes()
                  ? ""
                  : " If none resumes a watch, pass --accept " + Promotion.Risk.RESUMED_WATCHES));
      return ExitCode.UNFINISHED;
    });
  }

  private static LedgerDesk openPrimary(URI url) throws IOException {
    try {
      return LedgerOptions.open(url);
    } catch (IOException unreachable) {
      throw new IOException(
          ("--primary: " + unreachable.getMessage() + ". If it is lost, omit --primary")
              + (" and pass --accept " + Promotion.Risk.UNFENCED_PRIMARY),
          unreachable);
    }
  }

  private void printRevisionBumpGuide(RevisionBump bump) {
    println(
        "",
        (bump.isKubernetes() ? "Kubernetes resumes watches, so" : "If any client resumes a watch,")
            + " this cluster needs a revision bump first.",
        "Its revisions are not the former primary's, so such a watch would miss changes silently.",
        "  1. Stop this cluster's nodes.",
        "  2. etcdctl snapshot save copy.db",
        "  3. Stop all members. For each, with its own name and URL, and one new TOKEN for all:",
        "     etcdutl snapshot restore copy.db "
            + bump.options()
            + " --initial-cluster-token TOKEN \\",
        "       --data-dir NEW --name NAME --initial-advertise-peer-urls URL --initial-cluster"
            + " NAME=URL,...",
        "  4. Start the members on the new folders, then the nodes, then the clients.",
        "`mirror status` warns until then. See docs/operate/ETCD.md#failover.");
  }
}
