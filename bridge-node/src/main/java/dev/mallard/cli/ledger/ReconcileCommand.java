package dev.mallard.cli.ledger;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.share.Rules;
import dev.mallard.chain.etcd.share.Share;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.cli.common.CommandGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard reconcile}: synchronizes selected keys between the etcd clusters of two
 * organisations.
 */
@Command(
    name = "reconcile",
    description = "Synchronize selected keys of an etcd cluster with another owner's, both ways.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = LedgerStatusCommand.class,
    footer = {"", "The two clusters must already be connected: see mallard ledger."})
public final class ReconcileCommand extends CommandGroup {

  @Command(
      name = "start",
      description = {
        "Declare this side's rules. Synchronization starts once both sides' rules match.",
        "Each prefix option may be given more than once."
      },
      mixinStandardHelpOptions = true)
  int start(
      @Mixin LedgerOptions ledgerOptions,
      @Option(
              names = "--ours",
              paramLabel = "PREFIX",
              description = "A prefix that only this cluster writes.")
          @Nullable List<String> ours,
      @Option(
              names = "--theirs",
              paramLabel = "PREFIX",
              description = "A prefix that only the other cluster writes.")
          @Nullable List<String> theirs,
      @Option(
              names = "--both",
              paramLabel = "PREFIX",
              description =
                  "A prefix that both clusters write. The higher version wins, and conflicts are"
                      + " reported.")
          @Nullable List<String> both,
      @Option(
              names = "--overwrite",
              description = "Allow existing keys under --theirs to be replaced or deleted.")
          boolean mayOverwrite,
      @Option(
              names = "--with",
              paramLabel = "ID",
              converter = LedgerOptions.ChainId.class,
              description = LedgerOptions.WITH_DESCRIPTION)
          @Nullable Long with,
      @Mixin SenderOptions sender)
      throws IOException {
    List<Share> shares =
        Stream.of(
                shares(ours, Share.Way.OUT),
                shares(theirs, Share.Way.IN),
                shares(both, Share.Way.BOTH))
            .flatMap(each -> each)
            .sorted(Comparator.comparing(Share::here))
            .toList();
    require(!shares.isEmpty(), "give a prefix with --ours, --theirs or --both");
    return ledgerOptions.withClient(client -> {
      Sharing sharing = LedgerOptions.sharing(client, with);
      Rules rules = Rules.of(Rules.Kind.RECONCILE, shares);
      if (rules.isSending()) {
        sender.requireReliableWatches(sharing.capacity().status());
      }
      if (!mayOverwrite) {
        sharing.checkNothingLost(rules, "--overwrite");
      }
      sharing.declare(rules);
      return done(
          "Declared. Synchronization starts once chain " + sharing.other() + " has run this:",
          "  mallard reconcile start LEDGER"
              + shares.stream().map(ReconcileCommand::theirOption).collect(Collectors.joining()));
    });
  }

  private static Stream<Share> shares(@Nullable List<String> prefixes, Share.Way way) {
    return prefixes == null
        ? Stream.empty()
        : prefixes.stream().map(prefix -> new Share(Key.of(prefix), Key.of(prefix), way));
  }

  private static String theirOption(Share share) {
    String option =
        switch (share.way()) {
          case OUT -> " --theirs '";
          case IN -> " --ours '";
          case BOTH -> " --both '";
        };
    return option + new String(share.there().toBytes().toArray(), StandardCharsets.UTF_8) + "'";
  }
}
