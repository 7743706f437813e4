package dev.mallard.chain.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.PeerChannel;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests payload replication among three nodes of one ledger. */
@Tag("OUT-4")
final class PayloadStoreTest {
  private static final RsmId OTHER = new RsmId(2);
  private static final Bytes PAYLOAD = Bytes.wrap("a secret".getBytes(StandardCharsets.UTF_8));
  private static final LedgerMessage MESSAGE =
      new LedgerMessage(BridgeAddress.ZERO, BridgeAddress.ZERO, 0, PAYLOAD);

  @TempDir Path folder;
  private final List<LedgerDesk> nodes = new ArrayList<>();
  private final Map<BridgeAddress, PeerChannel.Receiver> receivers = new ConcurrentHashMap<>();
  private final Set<BridgeAddress> offline = ConcurrentHashMap.newKeySet();

  private static BridgeAddress key(int node) {
    return new RsmId(100 + node).asAddress();
  }

  private LedgerDesk open(long chain, Optional<PayloadStore> store) throws IOException {
    Path file = folder.resolve("ledger-" + chain);
    if (!Files.exists(file)) {
      LogLedger.create(file);
    }
    return new LedgerDesk(new RsmId(chain), new LogLedger(file), InstantSource.system(), store);
  }

  @BeforeEach
  void start() throws IOException {
    for (int node = 0; node < 3; node++) {
      BridgeAddress self = key(node);
      PayloadStore store = new PayloadStore(folder.resolve("node-" + node), self, false);
      receivers.put(self, store.attach((peer, message) -> send(self, peer, message)));
      nodes.add(open(1, Optional.of(store)));
    }
    LedgerDesk leader = nodes.getFirst();
    leader.name(Map.of(key(0), "a:1", key(1), "b:1", key(2), "c:1"));
    try (LedgerDesk other = open(2, Optional.empty())) {
      other.name(Map.of(key(3), "d:1"));
      leader.connect(other.table(), false);
    }
    assertThrows(IllegalArgumentException.class, this::sendDigest);
    leader.switchToDigests(OTHER);
  }

  @AfterEach
  void stop() {
    nodes.forEach(LedgerDesk::close);
  }

  private boolean send(BridgeAddress from, BridgeAddress to, Bytes message) {
    boolean isUp = !offline.contains(from) && !offline.contains(to);
    if (isUp) {
      receivers.get(to).onMessage(from, message, () -> {});
    }
    return isUp;
  }

  private boolean sendDigest() throws IOException {
    return nodes.getFirst().sendDigest(OTHER, Bytes.EMPTY, Bytes.of(1), MESSAGE);
  }

  private OutboxEntry resolvedBy(int node) throws IOException {
    LedgerDesk client = nodes.get(node);
    return new PayloadResolver(client)
        .resolve(OTHER, client.blocks().newest().sentTo(OTHER).entries())
        .getFirst();
  }

  private List<Path> files(int node) throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve("node-" + node))) {
      return all.toList();
    }
  }

  @Test
  void noBlockRefersToAPayloadThatOnlyAMinorityHas() throws IOException {
    offline.addAll(List.of(key(1), key(2)));
    assertTrue(assertThrows(IOException.class, this::sendDigest).getMessage().contains("majority"));
    assertEquals(0, nodes.getFirst().link(OTHER).sent().count());
  }

  @Test
  void aNodeThatMissedAPayloadGetsItAfterTheLeaderIsLost() throws IOException {
    offline.add(key(2));
    assertTrue(sendDigest());
    assertFalse(sendDigest(), "the bookmark has moved");
    assertFalse(
        Files.readString(folder.resolve("ledger-1"), StandardCharsets.ISO_8859_1)
            .contains("a secret"));
    offline.clear();
    offline.add(key(0));
    assertEquals(PAYLOAD, resolvedBy(2).payload());
    assertEquals(1, files(2).size());
  }

  @Test
  void aTornFileIsFetchedAgain() throws IOException {
    offline.add(key(2));
    sendDigest();
    Files.writeString(files(1).getFirst(), "a sec");
    assertEquals(PAYLOAD, resolvedBy(1).payload());
  }

  @Test
  void aLostPayloadLeavesAReferenceWithTheSameAccumulator() throws IOException {
    offline.add(key(2));
    sendDigest();
    OutboxEntry whole = resolvedBy(0);
    Files.delete(files(0).getFirst());
    Files.delete(files(1).getFirst());
    offline.clear();
    OutboxEntry lost = resolvedBy(2);
    StreamId stream = new StreamId(new RsmId(1), OTHER);
    Hash32 acc = nodes.getFirst().link(OTHER).sent().acc();

    assertTrue(PayloadHash.referenceIn(lost).isPresent());
    assertEquals(acc, NextBlock.extend(stream, Hash32.ZERO, List.of(lost)));
    assertEquals(acc, NextBlock.extend(stream, Hash32.ZERO, List.of(whole)));
    assertNotEquals(
        acc, NextBlock.extend(stream, Hash32.ZERO, List.of(whole.withPayload(PAYLOAD.not()))));
  }

  @Test
  void aReferenceIsAnOrdinaryPayloadUnderKeccak() {
    OutboxEntry entry = MESSAGE.entry(true);
    Hash32 digest = PayloadHash.digestOf(entry);
    assertNotEquals(digest, PayloadHash.digestOf(entry.withPayload(PayloadHash.reference(digest))));
  }

  @Test
  @Tag("G-4")
  void failedAttemptsDoNotPileUpAndAReceiptDeletesAllAfterARestart() throws IOException {
    PayloadFolder before = new PayloadFolder(folder.resolve("node-9"));
    for (int attempt = 0; attempt < 20; attempt++) {
      Bytes payload = Bytes.of(attempt);
      before.write(
          new PayloadId(OTHER, 1, PayloadHash.SHA_256, PayloadHash.SHA_256.digest(payload)),
          payload);
    }
    PayloadFolder after = new PayloadFolder(folder.resolve("node-9"));
    assertEquals(8, after.bytes(OTHER));
    after.deleteUpTo(OTHER, 1);
    assertEquals(List.of(), files(9));
    assertEquals(0, after.bytes(OTHER));
  }

  /**
   * Releases that predate block format version 2 do not check a block's version, but fail if the
   * field {@code validatorsUntil} is missing. Version 2 blocks rename it, so that those releases
   * cannot misread them.
   */
  @Test
  void olderReleasesCannotReadABlockAfterTheSwitchToDigests() throws IOException {
    LedgerBlock block = nodes.getFirst().blocks().newest();
    String head = new String(new BlockCodec().encode(block), StandardCharsets.UTF_8);
    assertEquals(Map.of(OTHER, block.number()), block.digestsFrom());
    assertTrue(head.startsWith("{\"version\":2,"));
    assertFalse(head.substring(head.lastIndexOf("validatorsAt")).contains("validatorsUntil"));
  }
}
