package dev.mallard.testnet.family;

import dev.mallard.chain.AttestationText;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.picsou.internal.bundle.BundlePage;
import dev.mallard.picsou.internal.bundle.BundleSource;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Stands in for the only validator's node: certifies each entry in the history as one bundle. */
record HistoryCertifier(BridgeKey validator, Deployment source, ChainDescriptor destination)
    implements BundleSource {
  @Override
  public String url() {
    return "the test's validator";
  }

  @Override
  public BundlePage bundles(StreamId stream, long from) throws IOException {
    List<CertifiedBundle> bundles = new ArrayList<>();
    Hash32 before = Hash32.ZERO;
    long last = source.outbox().stream(destination.id()).count();
    for (long index = 1; index <= last; index++) {
      LoggedEntry entry = source.history().entries(stream).at(index);
      if (index >= from) {
        bundles.add(certify(entry, before));
      }
      before = entry.acc();
    }
    return new BundlePage(bundles, BundlePage.Next.UNCERTIFIED);
  }

  private CertifiedBundle certify(LoggedEntry sent, Hash32 before) {
    long index = sent.index();
    BundleHeader header =
        new BundleHeader(
            sent.stream(), index, Epoch.FIRST, 1, Hash32.ZERO, index, index, before, sent.acc());
    Attestation attestation = Attestations.of(header);
    byte[] text =
        new AttestationText(
                destination.id(), destination.inbox(), Optional.of(source.file().outbox()))
            .of(sent.stream(), Epoch.FIRST, index, index, sent.acc(), attestation.header());
    return new CertifiedBundle(
        header,
        EntriesCodec.encode(List.of(sent.entry())),
        new Certificate(
            attestation, BitSet.valueOf(new long[] {1}), List.of(validator.sign(text))));
  }
}
