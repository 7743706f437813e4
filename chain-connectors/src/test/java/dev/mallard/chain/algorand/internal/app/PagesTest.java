package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("clients")
@Tag("AVM-3")
@ExtendWith(SharedAlgod.class)
class PagesTest {
  private final TestBridge bridge;
  private final TestRemote remote;

  PagesTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, 2);
  }

  @Test
  void whileAllPagesAreInUseAcceptWaitsForAFreeOrANewOne() throws IOException {
    append(128);
    remote.acceptAll();
    remote.executeAll(remote.entries().subList(1, 127), 14);
    append(65);
    bridge.assertRefused("too many entries are pending", remote.accept(129));
    bridge.assertSolvent();

    remote.passWindow(remote.entry(1), 1);
    bridge.run(remote.giveUp(remote.entry(1)));
    bridge.run(remote.accept(192));
    bridge.assertRefused("too many entries are pending", remote.accept(193));

    bridge.run(bridge.inbox().addPages(bridge.user(), remote.chain(), 1));
    bridge.run(remote.accept(193));
    assertEquals(List.of(66L, 3L), List.of(remote.source().pending(), remote.source().pages()));
    bridge.assertSolvent();
  }

  @Test
  void settlingALaterPageMakesNoRoom() throws IOException {
    append(128);
    remote.acceptAll();
    remote.executeAll(remote.entries().subList(1, 128), 14);
    append(1);
    assertEquals(1, remote.source().pages());
    bridge.assertRefused("too many entries are pending", remote.accept(129));

    bridge.run(remote.execute(remote.entry(1)));
    bridge.run(remote.accept(129));
    bridge.assertSolvent();
  }

  @Test
  void aStreamHasAtMost63Pages() throws IOException {
    bridge.assertRefused(
        "at most 63 pages", bridge.inbox().addPages(bridge.user(), remote.chain(), 62));
    bridge.run(bridge.inbox().addPages(bridge.user(), remote.chain(), 61));
    assertEquals(63, remote.source().pagesMax());
  }

  @Test
  @Tag("AVM-4")
  void aWindowGrowsByARoundForEach16PendingEntries() throws IOException {
    append(79);
    bridge.run(remote.accept(15));
    assertEquals(bridge.round() + TestBridge.WINDOW_ROUNDS, remote.page(1).orElseThrow().due(15));
    bridge.run(remote.accept(79));
    assertEquals(
        bridge.round() + TestBridge.WINDOW_ROUNDS + 4, remote.page(1).orElseThrow().due(16));
    assertEquals(
        bridge.round() + TestBridge.WINDOW_ROUNDS + 4, remote.page(79).orElseThrow().due(79));
  }

  @Test
  void anOldEntryNeedsTheHashesOfItsPage() throws IOException {
    bridge.run(bridge.inbox().addPages(bridge.user(), remote.chain(), 1));
    append(130);
    remote.acceptAll();
    Bytes hashes = remote.page(1).orElseThrow().hashes(remote::hash);

    bridge.run(execute(remote.entry(3), Bytes.EMPTY));
    bridge.assertRefused("the page's hashes are wrong", execute(remote.entry(2), Bytes.EMPTY));
    bridge.assertRefused("the page's hashes are wrong", execute(remote.entry(2), hashes.not()));
    bridge.assertRefused(
        "differs from the accepted one", execute(remote.entry(130).at(2, 0), hashes));
    bridge.run(execute(remote.entry(1), hashes), execute(remote.entry(2), hashes));

    assertEquals(
        List.of(3L, 1L, 2L), remote.settled().stream().map(AppEvent.Settled::index).toList());
  }

  @Test
  void aPageThatWasDeletedAndCreatedAgainProvesItsOldEntries() throws IOException {
    bridge.run(bridge.inbox().addPages(bridge.user(), remote.chain(), 2));
    append(10);
    remote.acceptAll();
    Hash32 acc = remote.source().acc();
    remote.executeAll(remote.entries(), 10);
    assertEquals(Optional.empty(), remote.page(1));

    append(250 - 10);
    remote.acceptAll();

    Page page = remote.page(1).orElseThrow();
    assertEquals(new Page.Base(10, 10, 1, acc), page.base());
    assertEquals(PayloadHash.SHA_256.digest(page.hashes(remote::hash)), page.digest());
    bridge.assertRefused("the entry is not pending", remote.execute(remote.entry(10)));
    // The second page was created by the same delivery, so its base lies before its first entry.
    assertEquals(page.base(), remote.page(65).orElseThrow().base());
    remote.executeAll(remote.entries().subList(10, 250), 12);
    assertEquals(List.of(0L, 0L), List.of(remote.source().pending(), remote.source().pages()));
    bridge.assertSolvent();
  }

  private void append(int count) {
    for (int i = 0; i < count; i++) {
      remote.message(TestRemote.DAPP, 0, Bytes.ofUnsignedShort(i));
    }
  }

  private Transaction execute(OutboxEntry entry, Bytes pageHashes) {
    return bridge
        .inbox()
        .execute(bridge.user(), remote.chain(), TestRemote.SUBMITTER, entry, pageHashes);
  }
}
