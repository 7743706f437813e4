package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.BitSet;
import java.util.Collections;
import org.apache.tuweni.bytes.Bytes;

/**
 * The maximum encoded sizes, in bytes, of the main control messages of one stream ([G-5]). Each is
 * the node's own encoding of the largest message that the parameters allow, and so is independent
 * of the stream's history.
 *
 * @param ack the size of an ack with a phi-list of φ bits
 * @param certificate the size of a certificate signed by every source replica
 * @param envelope the size of a bundle message without its entries
 */
record ControlSizes(int ack, int announcement, int attestation, int certificate, int envelope) {
  private static final Signature SIGNATURE = new Signature(Bytes.wrap(new byte[Signature.BYTES]));

  private static final EncodedEntries NO_ENTRIES = new EncodedEntries(Bytes.EMPTY);

  /**
   * Computes the sizes for a stream.
   *
   * @param signers the number of source replicas
   */
  static ControlSizes of(StreamId stream, int phiBits, int signers) {
    Attestation attestation = new Attestation(stream, Epoch.FIRST, 1, 1, Hash32.ZERO, Hash32.ZERO);
    BitSet all = new BitSet();
    all.set(0, signers);
    Certificate full = new Certificate(attestation, all, Collections.nCopies(signers, SIGNATURE));
    BundleHeader header =
        new BundleHeader(stream, 1, Epoch.FIRST, 1, Hash32.ZERO, 1, 1, Hash32.ZERO, Hash32.ZERO);
    PhiList phi = PhiList.of(new long[(phiBits + Long.SIZE - 1) / Long.SIZE], phiBits);
    SignedAck ack = new SignedAck(stream, Epoch.FIRST, 1, SIGNATURE);
    return new ControlSizes(
        MessageSize.bytes(new PeerMessage.AckMessage(ack, phi, LastCrossing.NONE)),
        MessageSize.bytes(new PeerMessage.AnnounceMessage(stream, 1, 1)),
        MessageSize.bytes(
            new PeerMessage.AttestationMessage(new SignedAttestation(attestation, SIGNATURE))),
        MessageSize.bytes(new PeerMessage.CertificateMessage(full)),
        MessageSize.bytes(
            new PeerMessage.BundleMessage(new OfferedBundle(header, NO_ENTRIES, full), 1, 1)));
  }
}
