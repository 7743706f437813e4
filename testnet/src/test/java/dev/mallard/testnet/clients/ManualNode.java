package dev.mallard.testnet.clients;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.server.FakeBundleNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A fake bridge node whose API serves each entry of a {@link ManualBridge} as a certified bundle.
 */
final class ManualNode extends FakeBundleNode {
  private final ManualBridge bridge;
  private final UnaryOperator<OutboxEntry> alter;
  private final Map<StreamId, List<OutboxEntry>> entries = new HashMap<>();
  private final Map<MessageId, Hash32> accumulators = new HashMap<>();
  private final BridgeKey validator = Accounts.key(0);
  private long round;

  /** Starts a node that changes each entry after it has been certified. */
  ManualNode(ManualBridge bridge, UnaryOperator<OutboxEntry> alter) throws IOException {
    super(new StreamId(ManualBridge.ALGORAND, ManualBridge.EVM));
    this.bridge = bridge;
    this.alter = alter;
  }

  /** Reads both chains' new entries, and returns the option that names this node. */
  synchronized String option() throws IOException {
    bridge.evm.sent().forEach(sent -> add(sent.stream(), sent.entry(), sent.acc()));
    long last = bridge.algorand.algod().status().lastRound();
    while (round < last) {
      for (AppEvent event : new EventSearch(bridge.algorand).inRound(++round).orElse(List.of())) {
        if (event instanceof AppEvent.Sent sent) {
          add(new StreamId(ManualBridge.ALGORAND, sent.destination()), sent.entry(), sent.acc());
        }
      }
    }
    return " --node " + url();
  }

  private void add(StreamId stream, OutboxEntry entry, Hash32 acc) {
    if (accumulators.put(new MessageId(stream, entry.index()), acc) == null) {
      entries.computeIfAbsent(stream, _ -> new ArrayList<>()).add(entry);
    }
  }

  @Override
  public synchronized Optional<CertifiedBundle> bundle(StreamId stream, long sequence) {
    return entries.getOrDefault(stream, List.of()).stream()
        .skip(sequence - 1)
        .findFirst()
        .map(entry -> certify(stream, entry));
  }

  private CertifiedBundle certify(StreamId stream, OutboxEntry entry) {
    long index = entry.index();
    List<ChainDescriptor> files = List.of(bridge.algorand.file(), bridge.evm.chain().file());
    ChainDescriptor from = ChainDescriptor.find(files, stream.source()).orElseThrow();
    ChainDescriptor to = ChainDescriptor.find(files, stream.destination()).orElseThrow();
    long updates =
        entries.getOrDefault(stream, List.of()).stream()
            .limit(index - 1)
            .filter(TableUpdate::isIn)
            .count();
    Epoch epoch = new Epoch(1 + updates);
    BundleHeader header =
        new BundleHeader(
            stream,
            index,
            epoch,
            1,
            Hash32.ZERO,
            index,
            index,
            acc(stream, index - 1),
            acc(stream, index));
    Attestation attestation = Attestations.of(header);
    byte[] text =
        new AttestationText(to.id(), to.inbox(), Optional.of(from.outbox()))
            .of(stream, epoch, index, index, header.accAfter(), attestation.header());
    return new CertifiedBundle(
        header,
        EntriesCodec.encode(List.of(alter.apply(entry))),
        new Certificate(
            attestation, BitSet.valueOf(new long[] {1}), List.of(validator.sign(text))));
  }

  private Hash32 acc(StreamId stream, long count) {
    return count == 0
        ? Hash32.ZERO
        : Objects.requireNonNull(accumulators.get(new MessageId(stream, count)));
  }
}
