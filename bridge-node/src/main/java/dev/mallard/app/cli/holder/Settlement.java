package dev.mallard.app.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.client.MessageLifecycle;
import dev.mallard.family.Families;
import dev.mallard.family.Family;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.message.ClaimState;
import dev.mallard.family.message.MessageReader;
import dev.mallard.family.message.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The remaining steps of a message whose destination executes entries after it has accepted them.
 * The components are fields of the {@code --json} report.
 *
 * @param pending what the message waits for, while it is accepted without an outcome
 * @param settlementError why a chain could not be read
 */
record Settlement(
    Optional<String> pending, Optional<ClaimState> claim, Optional<String> settlementError) {
  static final Settlement NONE =
      new Settlement(Optional.empty(), Optional.empty(), Optional.empty());

  /**
   * Completes the nodes' report. It reads no chain if the destination's family settles entries at
   * once.
   */
  static Settlement read(MessageId id, List<ChainDescriptor> chains, MessageLifecycle reported) {
    Optional<ChainDescriptor> source = ChainDescriptor.find(chains, id.stream().source());
    Optional<ChainDescriptor> destination = ChainDescriptor.find(chains, id.stream().destination());
    Optional<Family> family =
        destination
            .map(Families::of)
            .or(() -> reported.field("destinationFamily").flatMap(Families::named));
    if (family.isEmpty()) {
      return NONE;
    }
    Messages messages = family.get().messages();
    if (source.isEmpty()
        && reported.payloadBytes() > messages.answeredBytesMax().orElse(Integer.MAX_VALUE)) {
      String unchecked =
          ("its payload is too long for an answer, so its sender may need `mallard claim " + id)
              + ("`: to check that, give the file of chain "
                  + id.stream().source()
                  + " with --chain");
      return new Settlement(Optional.empty(), Optional.empty(), Optional.of(unchecked));
    }
    if (destination.isEmpty()
        || reported.field("outcome").isPresent()
        || !messages.defersExecution()) {
      return withClaim(id, Optional.empty(), source, messages);
    }
    try (MessageReader reader = messages.open(destination.get())) {
      return withClaim(id, reader.pending(id), source, messages);
    } catch (IOException unreadable) {
      return new Settlement(
          Optional.empty(),
          withClaim(id, Optional.empty(), source, messages).claim(),
          error("is pending", unreadable));
    }
  }

  /** Reads the claim from the source, if the destination's family can cause one. */
  static Settlement withClaim(
      MessageId id,
      Optional<String> pending,
      Optional<ChainDescriptor> source,
      Messages destination) {
    OptionalInt bytesMax = destination.answeredBytesMax();
    if (source.isEmpty() || bytesMax.isEmpty()) {
      return new Settlement(pending, Optional.empty(), Optional.empty());
    }
    try (MessageReader reader = Families.of(source.get()).messages().open(source.get())) {
      return new Settlement(pending, reader.claim(id, bytesMax.getAsInt()), Optional.empty());
    } catch (IOException unreadable) {
      return new Settlement(pending, Optional.empty(), error("needs a claim", unreadable));
    }
  }

  private static Optional<String> error(String question, IOException cause) {
    return Optional.of("could not check whether it " + question + ": " + cause.getMessage());
  }

  /** Returns a message's report with these findings. Its first line must be the message's state. */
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
