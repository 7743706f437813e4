package dev.mallard.chain.evm.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Submission;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RealContracts;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node reads a connection's settings and recovery state from the real contracts. */
final class ConnectionReaderTest {
  private static final StreamId OUT = new StreamId(new RsmId(7001), TestBridge.OTHER);
  private static final StreamId IN = OUT.reverse();
  private static final BridgeAddress REMOTE_OUTBOX = new RsmId(0xb0c5).asAddress();

  @AutoClose private static Anvil anvil;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, OUT.source().value());
    anvil.fund(TestBridge.KEY.getAddress());
  }

  private static ChainConnector connector(RealContracts contracts) {
    return TestBridge.connector(
        new EvmOptions(
            OUT.source(),
            List.of(anvil.url()),
            Optional.empty(),
            contracts.outbox(),
            contracts.inbox(),
            contracts.registry(),
            Optional.empty(),
            0,
            Duration.ofHours(1),
            TestBridge.LIMITS,
            TestBridge.FEES));
  }

  @Test
  @Tag("CERT-1")
  void theSigningDomainIsUnknownUntilTheConnectionIsFinalAndThenMatchesTheInbox() throws Exception {
    RealContracts contracts = new RealContracts(anvil, OUT.destination());
    RsmId third = new RsmId(7003);
    StreamId outgoing = new StreamId(OUT.source(), third);
    anvil.mine(3);
    try (ChainConnector chain = connector(contracts)) {
      assertEquals(Optional.empty(), chain.namedOutboxes(OUT), "connected without open");
      assertThrows(ChainUnavailableException.class, () -> chain.namedOutboxes(outgoing));
      contracts.open(third, REMOTE_OUTBOX);
      anvil.mine(3);
      assertEquals(
          Optional.of(new NamedOutboxes(contracts.outbox(), REMOTE_OUTBOX)),
          chain.namedOutboxes(outgoing));
    }
    byte[] text =
        new AttestationText(OUT.source(), contracts.inbox(), Optional.of(REMOTE_OUTBOX))
            .of(outgoing.reverse(), Epoch.FIRST, 2, 3, Hash32.ZERO, Hash32.ZERO);
    assertEquals(
        Hash32.of(contracts.digest(third, 2, 3, Hash32.ZERO)), KeccakAccumulator.keccak(text));
  }

  @Test
  @Tag("CERT-1")
  void anOutboxWithoutAVersionNamesNothingAndCountsNoReplacements() throws Exception {
    TestBridge bridge = new TestBridge(anvil);
    anvil.mine(3);
    try (ChainConnector chain = bridge.connector(anvil.url())) {
      assertEquals(Optional.empty(), chain.namedOutboxes(bridge.outgoing()));
      assertEquals(InboxRecovery.NONE, recovery(chain));
    }
  }

  @Test
  @Tag("EPOCH-9")
  void aReplacementCountsOnceItsRewindIsComplete() throws Exception {
    RealContracts contracts = new RealContracts(anvil, OUT.destination());
    Bytes account = Bytes.repeat((byte) 0xaa, 20);
    OutboxEntry forged =
        new OutboxEntry(1, account, account, 50_000, 0, 0, BigInteger.ZERO, Bytes.EMPTY);
    try (ChainConnector chain = connector(contracts)) {
      assertInstanceOf(
          Submission.Sent.class,
          chain.submitter(IN).submit(contracts.certified(List.of(forged), 900)));
      anvil.mine(1);
      contracts.reanchorAtStart();
      assertEquals(0, recovery(chain).replacements());
      Submission refused = chain.submitter(IN).submit(contracts.certified(List.of(forged), 901));
      assertTrue(refused.toString().contains("Unwinding"), refused.toString());

      contracts.unwindFirst(new KeccakAccumulator().entryHash(IN, forged));
      assertEquals(new InboxRecovery(1, 0, 1), recovery(chain));
      assertInstanceOf(
          Submission.Sent.class,
          chain.submitter(IN).submit(contracts.certified(List.of(forged), 1)));
    }
  }

  private static InboxRecovery recovery(ChainConnector chain) throws ChainUnavailableException {
    anvil.mine(3);
    return chain.recovery(IN, chain.heads().finalized().ref());
  }
}
