package dev.mallard.evm.audit;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.message.SentEntries;
import dev.mallard.family.audit.StreamFault;
import dev.mallard.family.audit.StreamProgress;
import java.io.IOException;
import java.util.Optional;

/**
 * Runs the part of an {@link Audit} that checks one stream, without scanning the tokens' history.
 */
public final class StreamCheck {
  private StreamCheck() {}

  /**
   * Checks that the source chain still has the entries that the destination has executed, in the
   * blocks that validators certified. Returns the fault, or empty if there is none.
   *
   * @throws IOException if a chain cannot be read
   */
  public static Optional<StreamFault> run(ChainFile source, ChainFile destination)
      throws IOException {
    try (DeployedChain from = DeployedChain.connect(source);
        DeployedChain to = DeployedChain.connect(destination)) {
      PinnedChain executing = PinnedChain.newest(destination, to.chain(), to.version());
      PinnedChain sending =
          ConsistentCut.catchUp(
              PinnedChain.newest(source, from.chain(), from.version()),
              executing,
              executing.acceptedFrom(from));
      StreamProgress progress = new SentEntries(sending, executing).compare();
      return progress.isGenuine()
          ? new CertifiedBlock(sending, executing).fault()
          : Optional.of(StreamFault.ofEntries(progress));
    }
  }
}
