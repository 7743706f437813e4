package dev.mallard.cli.ledger;

import dev.mallard.chain.etcd.EtcdStatus;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The check that an etcd cluster's release reports all deletions, and the option that overrides it.
 * The commands that make a cluster send its changes use both.
 */
final class SenderOptions {
  /**
   * The risk that {@code --accept} can name: some etcd releases fail to report a deletion, which
   * then never reaches the other side.
   */
  enum Risk {
    LOST_DELETIONS;

    @Override
    public String toString() {
      return "lost-deletions";
    }
  }

  @Option(
      names = "--accept",
      paramLabel = "RISK",
      description =
          "lost-deletions: send from a release of etcd that can fail to report a deletion.")
  private @Nullable Risk accepted;

  /**
   * Throws if the etcd member runs a release whose watches can omit deletions, unless the user has
   * accepted that risk.
   */
  void requireReliableWatches(EtcdStatus member) throws IOException {
    Optional<String> fault = member.versionWarning();
    if (fault.isPresent() && accepted == null) {
      throw new IOException(fault.get() + ", or pass --accept " + Risk.LOST_DELETIONS);
    }
  }
}
