package dev.mallard.cli.ledger;

import dev.mallard.chain.etcd.EtcdStatus;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The check and the option of the commands that make an etcd cluster send its changes. */
final class SenderOptions {
  /** The loss that a sending cluster can cause. */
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

  /** Throws if the member's release can omit deletions, unless that risk is accepted. */
  void requireReliableWatches(EtcdStatus member) throws IOException {
    Optional<String> fault = member.versionWarning();
    if (fault.isPresent() && accepted == null) {
      throw new IOException(fault.get() + ", or pass --accept " + Risk.LOST_DELETIONS);
    }
  }
}
