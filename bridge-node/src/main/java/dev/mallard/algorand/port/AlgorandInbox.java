package dev.mallard.algorand.port;

import static dev.mallard.algorand.port.AlgorandDeployment.unsigned;

import dev.mallard.chain.algorand.internal.app.BridgeReader.At;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.app.StoredTable;
import dev.mallard.family.InboxPort;
import dev.mallard.family.model.InboxStream;
import dev.mallard.family.model.StreamPosition;
import dev.mallard.family.model.TrustedSet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the Inbox of an Algorand network. */
record AlgorandInbox(AlgorandDeployment deployment) implements InboxPort {

  @Override
  public InboxStream stream(RsmId source) throws IOException {
    return box(source)
        .map(box ->
            new InboxStream(
                new StreamPosition(unsigned(box.count()), box.acc()),
                box.pending(),
                unsigned(box.epoch())))
        .orElse(InboxStream.NONE);
  }

  @Override
  public Optional<TrustedSet> trustedSet(RsmId source) throws IOException {
    return stored(source).map(Stored::set);
  }

  /** A set, and the expiry that it had before the Inbox's cap. */
  private record Stored(TrustedSet set, long statedEnd) {}

  private Optional<Stored> stored(RsmId source) throws IOException {
    for (int read = 0; read < TrustedSet.READS_MAX; read++) {
      Optional<SourceBox> state = box(source);
      if (state.isEmpty()) {
        return Optional.empty();
      }
      Optional<StoredTable> stored = deployment.chain().reader().trustedTable(source, state.get());
      if (stored.isPresent()) {
        TrustedSet set =
            TrustedSet.of(
                unsigned(state.get().epoch()),
                unsigned(state.get().tableEnd()),
                stored.get().table());
        return Optional.of(new Stored(set, stored.get().end()));
      }
    }
    throw TrustedSet.keepsChanging(deployment.id());
  }

  private Optional<SourceBox> box(RsmId source) throws IOException {
    return deployment.chain().reader().source(source).map(At::value);
  }
}
