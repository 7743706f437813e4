package dev.mallard.operations.flow.connect;

import dev.mallard.operations.family.Deployment;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells what a connection waits for, as a phrase that follows "Waiting for". This is cheap to poll.
 * It only decides when to try again: {@link Stages} decides which steps are safe.
 */
final class Awaited {
  static final String LAST_STAGE = "register the tokens and their rate limits";

  private Awaited() {}

  /** Returns what is missing until both chains have a finalized epoch. */
  static Optional<String> epochs(Deployment one, Deployment other) throws IOException {
    for (Deployment chain : List.of(one, other)) {
      if (chain.registry().epoch().signum() == 0) {
        return Optional.of(administrator(chain, "run `mallard connect` and begin its first epoch"));
      }
    }
    for (Deployment chain : List.of(one, other)) {
      try {
        StakeTable _ = chain.registry().finalSet();
      } catch (IOException notYet) {
        Instant _ = chain.time(); // This throws if the chain is unreachable.
        return Optional.of(chain.label() + " to finalize its first epoch");
      }
    }
    return Optional.empty();
  }

  /** Returns what the local administrator waits for, or empty if it should try again. */
  static Optional<String> next(Side here) throws IOException {
    Deployment local = here.chain();
    Deployment remote = here.remote();
    // A reorg may have undone one of this administrator's own steps.
    if (local.registry().epoch().signum() == 0
        || (here.other().isAdmin() && remote.registry().epoch().signum() == 0)) {
      return Optional.empty();
    }
    Optional<String> epochs = epochs(local, remote);
    if (epochs.isPresent()
        || (local.outbox().hasOpening() && local.outbox().opening(remote.id()).isEmpty())) {
      return epochs;
    }
    if (Stages.waitsForFinality(local, remote)) {
      return Optional.of(finality(remote));
    }
    if (Stages.setToRegister(local, remote).isPresent()) {
      return Optional.empty();
    }
    if (Stages.waitsForFinality(remote, local)) {
      return Optional.of(finality(local));
    }
    return here.other().isAdmin()
        ? Optional.empty()
        : remoteStep(local, remote).map(step -> administrator(remote, step));
  }

  private static Optional<String> remoteStep(Deployment local, Deployment remote)
      throws IOException {
    if (remote.outbox().hasOpening() && remote.outbox().opening(local.id()).isEmpty()) {
      return Optional.of("open its stream with `mallard connect`");
    }
    if (SetVerdict.read(local, remote).needsRegistration()) {
      return Optional.of("register the validators of " + local.label());
    }
    return Stages.isConnected(local, remote) && !Stages.isConnected(remote, local)
        ? Optional.of(LAST_STAGE)
        : Optional.empty();
  }

  static String administrator(Deployment chain, String step) {
    return "the administrator of " + chain.label() + " to " + step;
  }

  private static String finality(Deployment chain) {
    return chain.label() + " to finalize the opening of its stream";
  }
}
