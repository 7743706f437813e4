package dev.mallard.testnet.harness.server;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Outbox;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleBuilder;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.methods.response.Log;

/**
 * A fake node that runs the real REST server without a store. On each request for bundles it groups
 * the source chain's entries into bundles, and certifies them with the key of the only validator of
 * a {@link TestBridge}.
 */
public final class CertifyingNode extends FakeBundleNode {
  private final Map<StreamId, List<SetupChain>> streams = new LinkedHashMap<>();
  private final Map<StreamId, List<BuiltBundle>> built = new ConcurrentHashMap<>();

  /** Applied to each bundle before it is served, so that a test can drop or alter bundles. */
  public volatile Function<CertifiedBundle, Optional<CertifiedBundle>> bundleFilter = Optional::of;

  public CertifyingNode(SetupChain a, SetupChain b) throws IOException {
    super(StreamId.parse(a.id + "-" + b.id));
    streams.put(StreamId.parse(a.id + "-" + b.id), List.of(a, b));
    streams.put(StreamId.parse(b.id + "-" + a.id), List.of(b, a));
  }

  /**
   * Returns the node's status, and clears the cached bundles. The REST server calls this method
   * before it serves a page of bundles, so each page has the chain's current entries.
   */
  @Override
  public NodeStatus status() {
    built.clear();
    return super.status();
  }

  @Override
  public Optional<CertifiedBundle> bundle(StreamId stream, long sequence) {
    List<SetupChain> sides = Objects.requireNonNull(streams.get(stream));
    return built.computeIfAbsent(stream, unread -> build(stream, sides.getFirst())).stream()
        .skip(sequence - 1)
        .findFirst()
        .map(bundle -> certify(bundle, sides.getLast()))
        .flatMap(bundleFilter);
  }

  private static List<BuiltBundle> build(StreamId stream, BridgedChain source) {
    Map<Long, List<OutboxEntry>> entries = new TreeMap<>();
    Map<Long, Hash32> hashes = new TreeMap<>();
    try {
      for (Log log :
          source.client.logs(source.outbox().getContractAddress(), Outbox.SENT_EVENT, 0)) {
        Outbox.SentEventResponse sent = Outbox.getSentEventFromLog(log);
        hashes.put(log.getBlockNumber().longValueExact(), Hash32.fromHex(log.getBlockHash()));
        entries
            .computeIfAbsent(log.getBlockNumber().longValueExact(), block -> new ArrayList<>())
            .add(
                new OutboxEntry(
                    sent.index.longValueExact(),
                    Bytes.fromHexString(sent.sender),
                    Bytes.fromHexString(sent.recipient),
                    sent.gasLimit.longValueExact(),
                    sent.flags.intValueExact(),
                    sent.deadline.longValue(),
                    sent.fee,
                    Bytes.wrap(sent.payload)));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    List<BlockEntries> blocks = new ArrayList<>();
    entries.forEach((number, blockEntries) ->
        blocks.add(
            new BlockEntries(
                new BlockHead(
                    new BlockRef(number, Objects.requireNonNull(hashes.get(number))),
                    Hash32.ZERO,
                    0),
                blockEntries,
                Collections.nCopies(blockEntries.size(), Hash32.ZERO))));
    return new BundleBuilder(stream, Epoch.FIRST, BundleLimits.V1, new KeccakAccumulator())
        .build(0, Hash32.ZERO, blocks);
  }

  private CertifiedBundle certify(BuiltBundle bundle, BridgedChain destination) {
    return new CertifiedBundle(
        bundle.header(), bundle.body(), certificate(bundle.header(), destination));
  }

  /**
   * Returns a certificate for the given header, signed with the key of the source's validator,
   * whether or not the header is genuine.
   */
  public Certificate certificate(BundleHeader header, BridgedChain destination) {
    Attestation attestation = Attestations.of(header);
    try {
      byte[] digest =
          destination
              .inbox()
              .attestationDigest(
                  BigInteger.valueOf(attestation.stream().source().value()),
                  BigInteger.valueOf(attestation.epoch().number()),
                  BigInteger.valueOf(attestation.sequence()),
                  BigInteger.valueOf(attestation.count()),
                  attestation.acc().toBytes(),
                  attestation.header().toBytes())
              .send();
      SetupChain source = Objects.requireNonNull(streams.get(header.stream())).getFirst();
      Signature signature = source.validator.sign(Hash32.of(digest));
      return new Certificate(attestation, BitSet.valueOf(new long[] {1}), List.of(signature));
    } catch (Exception failure) { // The web3j call declares Exception.
      throw new IllegalStateException(failure);
    }
  }
}
