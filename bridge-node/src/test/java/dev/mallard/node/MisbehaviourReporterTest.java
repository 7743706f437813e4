package dev.mallard.node;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.LieReport;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("CERT-3")
@Tag("EPOCH-7")
final class MisbehaviourReporterTest {
  private static final StreamId OUT = Blocks.STREAM;

  private final Validators validators = Validators.ofSource(OUT, 25, 25, 25, 25);
  private final FakeChain chain = new FakeChain(OUT.source());
  private final StoreWrite.Evidence evidence = evidence();
  private long seconds;
  @TempDir private Path folder;
  private BridgeStore store;
  private MisbehaviourReporter reporter;

  @BeforeEach
  void open() throws Exception {
    BridgeAddress own = validators.replica(0).key();
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(OUT.source(), own, List.of(OUT, OUT.reverse())),
            StoreLimits.defaults());
    reporter =
        new MisbehaviourReporter(chain, List.of(OUT), store, () -> Instant.ofEpochSecond(seconds));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private StoreWrite.Evidence evidence() {
    Attestation one = Attestations.of(Blocks.bundles(1).getFirst().header());
    Attestation other =
        new Attestation(
            OUT, one.epoch(), one.sequence(), one.count(), Blocks.hash(99), one.header());
    return new StoreWrite.Evidence(
        OUT, validators.replica(2), validators.attest(2, one), validators.attest(2, other));
  }

  private boolean isSettled() {
    try {
      return store.readEvidence(OUT).getFirst().isSettled();
    } catch (StoreException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void evidenceIsSubmittedUntilItIsSettledAndNeverAgain() throws Exception {
    store.commit(List.of(evidence)).get(20, TimeUnit.SECONDS);
    reporter.proceed(0);
    reporter.proceed(0);
    assertEquals(2, chain.reports.size());
    assertEquals(
        List.of(evidence.one().attestation().acc(), evidence.other().attestation().acc()),
        chain.reports.element().stream().map(statement -> statement.acc()).toList());

    chain.reportStage = LieReport.Stage.BOND_LOST;
    reporter.proceed(0);
    waitFor("settled evidence", this::isSettled);
    close();
    open();
    reporter.proceed(0);
    assertEquals(3, chain.reports.size());
  }

  @Test
  void aFailedReportIsRetriedWithExponentialBackoff() throws Exception {
    store.commit(List.of(evidence)).get(20, TimeUnit.SECONDS);
    chain.isUnreachable = true;
    for (seconds = 0; seconds < 86_400; seconds += 15) {
      reporter.proceed(0);
    }
    assertEquals(8 + 22, chain.reports.size(), "the pause doubles from 30 s up to an hour");
    chain.isUnreachable = false;
    chain.reportStage = LieReport.Stage.NO_LIE;
    seconds += 3_600;
    reporter.proceed(0);
    waitFor("settled evidence", this::isSettled);
  }
}
