package dev.mallard.picsou.internal.deliver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeliveryAssemblyTest {
  private final Validators validators = Validators.ofSource(Blocks.STREAM, 40, 30, 20, 10);

  private CertifiedBundle certified(BuiltBundle bundle) {
    return new CertifiedBundle(
        bundle.header(), bundle.body(), validators.certificate(bundle, 0, 1, 3));
  }

  private static DeliveryAssembly assembly(int entriesMax) {
    return new DeliveryAssembly(
        new DeliveryLimits(entriesMax, 64, 5), DeliveryCost.ENTRIES_BYTES_MAX);
  }

  @Test
  @Tag("DLV-1")
  @Tag("CERT-2")
  void lastCertificateCoversAllBundles() {
    List<BuiltBundle> bundles = Blocks.bundles(3);
    DeliveryAssembly assembly = assembly(256);
    bundles.forEach(bundle -> assertTrue(assembly.add(certified(bundle))));

    Delivery delivery = delivery(assembly).orElseThrow();
    Certificate last = validators.certificate(bundles.getLast(), 0, 1, 3);
    assertEquals(bundles.stream().flatMap(b -> b.entries().stream()).toList(), delivery.entries());
    assertEquals(3, delivery.sequence());
    assertEquals(last.attestation().header(), delivery.header());
    assertEquals(last.attestation().count(), delivery.lastIndex());
    assertEquals(Bytes.of(0b1011), delivery.signers());
    assertEquals(
        Bytes.concatenate(last.signatures().stream().map(s -> s.compact()).toList()),
        delivery.signatures());
  }

  @Test
  @Tag("DLV-1")
  void acceptsTheFirstBundleAndLaterOnesWhileTheyFit() {
    List<BuiltBundle> bundles = Blocks.bundles(3);
    DeliveryAssembly byEntries = assembly(2);
    assertTrue(byEntries.add(certified(bundles.get(0))));
    assertTrue(byEntries.add(certified(bundles.get(1))));
    assertFalse(byEntries.add(certified(bundles.get(2))));
    assertEquals(2, delivery(byEntries).orElseThrow().sequence());
    assertTrue(assembly(2).add(certified(Blocks.bundleOf(10))));
  }

  /** The Inbox verifies a whole delivery against a single validator set. */
  @Test
  @Tag("EPOCH-1")
  void aDeliveryEndsWithItsEpoch() {
    StakeTable next = Tables.next(Tables.bft(Blocks.STREAM.source().value(), 1, 1), 1, 2, 3);
    List<OutboxEntry> entries = List.of(Blocks.update(1, next), Blocks.entry(2, 8, 50_000));
    List<BuiltBundle> bundles =
        Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, List.of(Blocks.block(1, entries)));
    DeliveryAssembly assembly = assembly(256);
    assertTrue(assembly.add(certified(bundles.getFirst())));
    assertFalse(assembly.add(certified(bundles.getLast())));
    assertEquals(1, delivery(assembly).orElseThrow().sequence());
  }

  @Test
  void emptyAssemblyYieldsNoDelivery() {
    assertEquals(Optional.empty(), delivery(assembly(256)));
  }

  @Test
  @Tag("DLV-1")
  void deliveryStaysWithinTheTransactionSizeLimit() {
    DeliveryAssembly assembly = assembly(10_000);
    List<OutboxEntry> entries =
        IntStream.rangeClosed(1, 64).mapToObj(i -> Blocks.entry(i, 8_000, 0)).toList();
    List<BuiltBundle> bundles =
        Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, List.of(Blocks.block(1, entries)));
    for (BuiltBundle bundle : bundles) {
      assembly.add(certified(bundle));
    }
    int payload =
        delivery(assembly).orElseThrow().entries().stream().mapToInt(e -> e.payload().size()).sum();
    assertTrue(
        payload >= 64_000 && payload <= DeliveryCost.ENTRIES_BYTES_MAX, "payload " + payload);
  }

  /**
   * Builds the delivery with the last bundle's original certificate; empty if no bundle was added.
   */
  private static Optional<Delivery> delivery(DeliveryAssembly assembly) {
    return assembly.last().map(last -> assembly.delivery(last.proof()));
  }

  @Test
  void onlyLargeBundlesEndADeliveryEarly() {
    for (int bytes : new int[] {8_000, 1_200_000}) {
      DeliveryAssembly assembly =
          new DeliveryAssembly(new DeliveryLimits(256, 64, 5), bytes * 5L / 2);
      List<BuiltBundle> bundles =
          Blocks.builder(BundleLimits.V1)
              .build(
                  0,
                  Hash32.ZERO,
                  List.of(
                      Blocks.block(1, List.of(Blocks.entry(1, bytes, 0))),
                      Blocks.block(2, List.of(Blocks.entry(2, bytes, 0)))));
      assertTrue(assembly.add(certified(bundles.getFirst())));
      assertFalse(assembly.isNearlyFull());
      assertTrue(assembly.add(certified(bundles.getLast())));
      assertEquals(bytes > 8_000, assembly.isNearlyFull());
    }
  }
}
