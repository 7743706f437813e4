package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a stream whose bundle lacks one signature of its epoch until after the next epoch began.
 */
@Tag("EPOCH-4")
@Tag("EPOCH-8")
class LateSignerTest {
  private static final StreamId STREAM = Blocks.STREAM;

  private final Validators sources = Validators.ofSource(STREAM, 1, 1, 1);
  private final BuiltBundle bundle = Blocks.bundleOf(1);
  private final Attestation original = Attestations.of(bundle.header());

  @Test
  void theTrustedSetCertifiesABundleThatAnUnknownSetHasResigned(@TempDir Path folder)
      throws Exception {
    StoreIdentity identity =
        new StoreIdentity(
            STREAM.destination(), Validators.key(1).address(), List.of(STREAM.reverse(), STREAM));
    try (BridgeStore store = BridgeStore.open(folder, identity, StoreLimits.defaults())) {
      ManualReplica destination =
          new ManualReplica(Validators.ofDestination(STREAM, 1).table(), sources.table(), store);
      sendResigned(destination);
      assertEquals(
          List.of(new PeerMessage.RenewMessage(STREAM, Epoch.FIRST, 1)),
          destination.sent(PeerMessage.RenewMessage.class).stream().distinct().toList());

      for (int signer = 0; signer < 3; signer++) {
        assertTrue(store.readInbound(STREAM, 1).isEmpty());
        destination.receive(
            sources.replica(signer),
            new PeerMessage.AttestationMessage(sources.attest(signer, original)));
        sendResigned(destination);
      }
      assertEquals(original, store.readInbound(STREAM, 1).orElseThrow().proof().attestation());
      assertEquals(List.of(), destination.faults);
    }
  }

  /** Sends the bundle with a certificate of the next epoch, which the destination does not know. */
  private void sendResigned(ManualReplica destination) {
    Attestation resigned = original.withEpoch(Epoch.FIRST.next());
    BitSet all = new BitSet();
    all.set(0, 3);
    Certificate certificate =
        new Certificate(
            resigned,
            all,
            IntStream.range(0, 3).mapToObj(i -> sources.attest(i, resigned).signature()).toList());
    destination.receive(
        sources.replica(0),
        new PeerMessage.BundleMessage(
            new OfferedBundle(bundle.header(), bundle.body(), certificate), 1, 0));
    destination.advance(1_000);
  }
}
