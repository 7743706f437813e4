package dev.mallard.operations.flow.connect;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.TrustedSet;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Verifies a validator set against its own chain before it replaces the one in another chain's
 * Inbox. No contract can do that.
 *
 * @param acceptsUnchecked whether to go on even if the stream cannot be compared with its source
 */
public record ReplacementCheck(Deployment local, Deployment remote, boolean acceptsUnchecked) {
  /**
   * Returns the remote chain's validator set of an epoch. Fails unless the local Inbox can safely
   * trust that set in place of its present set, and can then accept the stream's entries again.
   *
   * @param proofs the watchers' proofs of a forgery on the stream from the remote chain that are
   *     still in force
   */
  public NamedTable verify(BigInteger epoch, List<StandingProof> proofs) throws IOException {
    if (!proofs.isEmpty()) {
      throw new IOException(
          ("a watcher's proof of a forgery stands (" + proofs.getFirst().file() + "),")
              + " and a new set may trust the forgers again: see"
              + " docs/operate/ALGORAND.md#after-a-forgery. If a faulty RPC or clock caused the"
              + " proof, end it with `mallard recover dismiss`");
    }
    TrustedSet held =
        local
            .inbox()
            .trustedSet(remote.id())
            .orElseThrow(
                () -> new IOException(local.label() + " is not connected to " + remote.label()));
    requireBound(local, remote);
    requireBound(remote, local);
    String name = "the validator set of epoch " + epoch + " of " + remote.label();
    String later = ": its validators must run their nodes until a later epoch is final";
    if (epoch.compareTo(held.epoch()) <= 0) {
      throw new IOException(
          name + " is not later than the registered one, of epoch " + held.epoch() + later);
    }
    Optional<NamedTable> set = remote.registry().validatorSet(epoch);
    if (set.isEmpty()
        || set.get().endSeconds()
            < Math.max(local.time().getEpochSecond(), remote.time().getEpochSecond())) {
      throw new IOException(name + " has expired" + later);
    }
    TrustedSet next =
        TrustedSet.of(epoch, BigInteger.valueOf(set.get().endSeconds()), set.get().table());
    if (remote.registry().slashed(next).compareTo(next.validators().r()) > 0) {
      throw new IOException(
          "a third or more of "
              + name
              + " is slashed: that chain must finalize an epoch with new validators first");
    }
    requireGenuineStream();
    return set.get();
  }

  private static void requireBound(Deployment one, Deployment other) throws IOException {
    ChainDescriptor file = other.file();
    if (one.outbox()
        .opening(other.id())
        .filter(opening ->
            opening.remoteOutbox().equals(file.outbox())
                && opening.remoteInbox().equals(file.inbox()))
        .isEmpty()) {
      throw new IOException(
          (one.label() + " is not connected to the deployment in the file of chain ")
              + (other.id() + ": check both chain files"));
    }
  }

  private void requireGenuineStream() throws IOException {
    for (Finding finding : Comparison.compareAccumulators(remote, local)) {
      if (finding.severity() == Severity.ERROR) {
        throw new IOException(
            finding.detail() + ", which a new set does not repair: " + finding.remedy());
      }
      if (finding.severity() == Severity.WARNING && !acceptsUnchecked) {
        throw new IOException(
            (finding.detail() + ". Use an RPC node that has kept it. To go on and risk making")
                + (" forged messages payable again, add --accept "
                    + QuoteCode.STREAM_UNCHECKED.id()));
      }
    }
  }
}
