package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.message.ClaimState;
import dev.mallard.operations.family.model.traits.DeferredExecution;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The remaining steps of a message whose destination, such as Algorand, first accepts entries and
 * executes them later. The components are fields of the {@code --json} report.
 *
 * @param pending what the message waits for, while it is accepted without an outcome
 * @param settlementError why a chain could not be read
 */
record Settlement(
    Optional<String> pending, Optional<ClaimState> claim, Optional<String> settlementError) {
  static final Settlement NONE =
      new Settlement(Optional.empty(), Optional.empty(), Optional.empty());

  /**
   * Reads the steps that the nodes' report lacks. It reads no chain if the destination executes
   * entries as soon as it accepts them.
   */
  static Settlement read(
      Chains chains, MessageId id, List<ChainDescriptor> files, MessageLifecycle reported) {
    Optional<ChainDescriptor> source = ChainDescriptor.find(files, id.stream().source());
    Optional<ChainDescriptor> destination = ChainDescriptor.find(files, id.stream().destination());
    DeferredExecution inbox =
        destination
            .map(Families::of)
            .or(() -> reported.field("destinationFamily").flatMap(Families::named))
            .flatMap(family -> family.traits().deferredExecution())
            .orElse(null);
    if (inbox == null) {
      return NONE;
    }
    if (source.isEmpty() && inbox.cancels(reported.payloadBytes()) && !reported.hasRefund()) {
      String unchecked =
          ("its payload is too long for an answer, so its sender may need `mallard claim " + id)
              + ("`: to check that, give the file of chain "
                  + id.stream().source()
                  + " with --chain");
      return new Settlement(Optional.empty(), Optional.empty(), Optional.of(unchecked));
    }
    if (destination.isEmpty() || reported.field("outcome").isPresent()) {
      return withClaim(chains, id, Optional.empty(), source, inbox);
    }
    try {
      return withClaim(
          chains, id, chains.openUnchecked(destination.get()).inbox().pending(id), source, inbox);
    } catch (IOException unreadable) {
      return new Settlement(
          Optional.empty(),
          withClaim(chains, id, Optional.empty(), source, inbox).claim(),
          error("is pending", unreadable));
    }
  }

  /**
   * Adds the progress of the {@code mallard claim} that reports a cancelled message to its sending
   * contract. It reads that from the source, if that chain's file is known.
   */
  static Settlement withClaim(
      Chains chains,
      MessageId id,
      Optional<String> pending,
      Optional<ChainDescriptor> source,
      DeferredExecution destination) {
    if (source.isEmpty()) {
      return new Settlement(pending, Optional.empty(), Optional.empty());
    }
    try {
      History history = chains.openUnchecked(source.get()).history();
      return new Settlement(
          pending, history.claim(id, destination.answeredBytesMax()), Optional.empty());
    } catch (IOException unreadable) {
      return new Settlement(pending, Optional.empty(), error("needs a claim", unreadable));
    }
  }

  private static Optional<String> error(String question, IOException cause) {
    return Optional.of("could not check whether it " + question + ": " + cause.getMessage());
  }

  /**
   * Returns a copy of a message's report, with lines about the remaining steps. The report's first
   * line must be the message's state, because this may replace it.
   */
  List<String> addTo(MessageId id, List<String> report) {
    List<String> lines = new ArrayList<>(report);
    pending.ifPresent(wait -> {
      lines.set(0, "message " + id + ": pending");
      lines.add("  " + wait);
    });
    claim.ifPresent(state -> {
      lines.remove(MessageLifecycle.unconfirmedRefundLine(id.toString()));
      lines.add("  " + state.describe(id));
    });
    settlementError.ifPresent(error -> lines.add("  " + error));
    return lines;
  }
}
