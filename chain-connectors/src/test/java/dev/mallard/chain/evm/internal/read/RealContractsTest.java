package dev.mallard.chain.evm.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.Funds;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RealContracts;
import dev.mallard.chain.evm.Selectors;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that entries cross between two chains with the production contracts, and that their
 * receipts return.
 */
final class RealContractsTest {
  private static final RsmId A = new RsmId(7001);
  private static final RsmId B = new RsmId(7002);
  private static final StreamId A_TO_B = new StreamId(A, B);

  @AutoClose private Anvil anvilA;
  @AutoClose private Anvil anvilB;
  private RealContracts onA;
  private RealContracts onB;
  @AutoClose private ChainConnector chainA;
  @AutoClose private ChainConnector chainB;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvilA = Anvil.start(folder, A.value());
    anvilB = Anvil.start(folder, B.value());
    onA = new RealContracts(anvilA, B);
    onB = new RealContracts(anvilB, A);
    chainA = connector(anvilA, onA);
    chainB = connector(anvilB, onB);
    for (Anvil anvil : List.of(anvilA, anvilB)) {
      anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), "0xde0b6b3a7640000000");
      anvil.mine(3);
    }
  }

  private static ChainConnector connector(Anvil anvil, RealContracts contracts) {
    return connector(anvil, contracts.outbox(), contracts.inbox(), 0);
  }

  private static ChainConnector connector(
      Anvil anvil, BridgeAddress outbox, BridgeAddress inbox, long deploymentBlock) {
    return TestBridge.connector(
        new EvmOptions(
            new RsmId(anvil.chainId()),
            List.of(anvil.url()),
            Optional.empty(),
            outbox,
            inbox,
            TestBridge.OTHER_ADDRESS,
            Optional.empty(),
            deploymentBlock,
            Duration.ofHours(1),
            TestBridge.LIMITS,
            TestBridge.FEES));
  }

  private static List<OutboxEntry> read(ChainConnector chain, Anvil anvil, StreamId stream)
      throws Exception {
    anvil.mine(2);
    OutboxRead.Progress progress =
        assertInstanceOf(
            OutboxRead.Progress.class,
            chain.readOutbox(
                stream,
                chain.start(stream),
                chain.heads().finalized(),
                OutboxScan.LINKED_BLOCKS_MAX));
    List<OutboxEntry> entries = new ArrayList<>();
    progress.blocks().forEach(block -> entries.addAll(block.entries()));
    return entries;
  }

  @Test
  @Tag("OUT-1")
  @Tag("DLV-1")
  @Tag("DLV-3")
  @Tag("DLV-4")
  void entriesCrossAndTheirReceiptsReturn() throws Exception {
    onA.send(
        B, OutboxEntry.RECEIPT, 0, "to an account without code".getBytes(StandardCharsets.UTF_8));
    long soon = System.currentTimeMillis() / 1000 + 100;
    onA.send(B, OutboxEntry.RECEIPT, soon, "too late".getBytes(StandardCharsets.UTF_8));
    anvilB.rpc("evm_increaseTime", 200);
    onA.send(B, 0, 0, new byte[8192]);
    Delivery delivery = onB.certified(read(chainA, anvilA, A_TO_B), 1);
    Submissions toB = new Submissions(chainB.submitter(A_TO_B));
    SubmissionStatus.Mined mined = toB.mined(delivery);
    assertTrue(mined.success());
    assertTrue(mined.gasUsed() < DeliveryCost.gas(delivery), "gas " + mined.gasUsed());
    assertEquals(3, chainB.inbox(A_TO_B, chainB.heads().latest().ref()).count());
    toB.requireAlreadyDelivered(delivery);
    InboxEvent.Delivered delivered =
        (InboxEvent.Delivered) chainB.inboxEvents(A_TO_B, 1, anvilB.blockNumber()).getLast();
    assertEquals(List.of(Outcome.FAILED, Outcome.EXPIRED, Outcome.FAILED), delivered.outcomes());

    List<OutboxEntry> receipts = read(chainB, anvilB, A_TO_B.reverse());
    assertEquals(3, receipts.size(), "outcomes, and two refunds");
    Submissions toA = new Submissions(chainA.submitter(A_TO_B.reverse()));
    assertTrue(toA.mined(onA.certified(receipts, 1)).success());
    List<InboxEvent> events = chainA.inboxEvents(A_TO_B.reverse(), 1, anvilA.blockNumber());
    InboxEvent.ReceiptReceived received = only(InboxEvent.ReceiptReceived.class, events).getFirst();
    assertEquals(delivered.outcomes(), received.outcomes());
    List<InboxEvent.AnswerReceived> answers = only(InboxEvent.AnswerReceived.class, events);
    assertEquals(List.of(1L, 2L), answers.stream().map(a -> a.index()).toList());
    assertTrue(explain(answers.getFirst().answer()).contains("can't be called"));
    assertEquals(Outcome.EXPIRED, answers.getLast().outcome());
    assertTrue(answers.getLast().answer().isEmpty());
  }

  private static <T extends InboxEvent> List<T> only(Class<T> kind, List<InboxEvent> events) {
    return events.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private static String explain(Bytes reason) {
    return new ContractErrors().explain(reason.toArray());
  }

  /**
   * A message that makes a read-only call on the destination brings the recipient's return data
   * back to the source, or a failure if the recipient reverts.
   */
  @Test
  @Tag("DLV-4")
  void readOnlyCallsReturnTheirResults() throws Exception {
    byte[] callData = Bytes.fromHexString(Selectors.of("epoch()")).toArray();
    onA.send(B, onB.registry(), OutboxEntry.ASK, 0, callData);
    onA.send(B, onB.registry(), OutboxEntry.ASK, 0, new byte[8192]);
    Delivery delivery = onB.certified(read(chainA, anvilA, A_TO_B), 1);
    SubmissionStatus.Mined mined = new Submissions(chainB.submitter(A_TO_B)).mined(delivery);
    assertTrue(mined.success());
    assertTrue(mined.gasUsed() < DeliveryCost.gas(delivery), "gas " + mined.gasUsed());
    Delivery back = onA.certified(read(chainB, anvilB, A_TO_B.reverse()), 1);
    mined = new Submissions(chainA.submitter(A_TO_B.reverse())).mined(back);
    assertTrue(mined.success());
    assertTrue(mined.gasUsed() < DeliveryCost.gas(back), "gas " + mined.gasUsed());
    List<InboxEvent.AnswerReceived> answers =
        only(
            InboxEvent.AnswerReceived.class,
            chainA.inboxEvents(A_TO_B.reverse(), 1, anvilA.blockNumber()));
    assertEquals(
        List.of(Outcome.EXECUTED, Outcome.FAILED), answers.stream().map(a -> a.outcome()).toList());
    assertEquals(Bytes.wrap(new byte[32]), answers.getFirst().answer(), "no epoch has begun");
    assertTrue(explain(answers.getLast().answer()).contains("no reason"));
  }

  @Test
  @Tag("DLV-3")
  void certificatesThatTheInboxRefusesCostNothing() throws Exception {
    onA.send(B, 0, 0, new byte[] {1});
    Delivery good = onB.certified(read(chainA, anvilA, A_TO_B), 1);
    Submissions toB = new Submissions(chainB.submitter(A_TO_B));
    assertTrue(toB.refusal(with(good, new Epoch(2), 1)).startsWith("WrongEpoch"));
    assertTrue(toB.refusal(with(good, Epoch.FIRST, 2)).startsWith("WrongSigner"));
    assertTrue(toB.refusal(with(good, Epoch.FIRST, 0)).startsWith("WrongSequence"));
    assertTrue(toB.mined(good).success());
  }

  /**
   * To simulate a delivery that follows a pending one, the connector overrides the Inbox's storage
   * slots. This test therefore fails if the Inbox's storage layout changes.
   */
  @Test
  @Tag("DLV-2")
  void consecutiveDeliveriesCanBePendingTogether() throws Exception {
    for (int i = 1; i <= 6; i++) {
      onA.send(B, 0, 0, new byte[i]);
    }
    List<OutboxEntry> entries = read(chainA, anvilA, A_TO_B);
    anvilB.stopMining();
    Submissions toB = new Submissions(chainB.submitter(A_TO_B));
    List<Submission.Sent> sent = new ArrayList<>();
    Hash32 acc = Hash32.ZERO;
    for (int i = 0; i < 3; i++) {
      List<OutboxEntry> two = entries.subList(2 * i, 2 * i + 2);
      sent.add(toB.sent(onB.certified(i, acc, two, i + 1)));
      for (OutboxEntry entry : two) {
        acc = new KeccakAccumulator().extend(A_TO_B, acc, entry);
      }
    }
    anvilB.mine(1);
    for (Submission.Sent transaction : sent) {
      assertTrue(toB.mined(transaction).success());
    }
    InboxState now = chainB.inbox(A_TO_B, chainB.heads().latest().ref());
    assertEquals(List.of(6L, 3L), List.of(now.count(), now.sequence()));
    assertEquals(acc, now.acc());
  }

  private static Delivery with(Delivery delivery, Epoch epoch, long sequence) {
    return new Delivery(
        delivery.stream(),
        delivery.previousSequence(),
        delivery.previousAcc(),
        delivery.entries(),
        epoch,
        sequence,
        delivery.header(),
        delivery.signers(),
        delivery.signatures());
  }

  @Test
  void remoteValidatorSetIsThatOfTheSource() throws Exception {
    assertEquals(4, chainB.remoteStakeTable(A, Epoch.FIRST).size());
    ChainUnavailableException e =
        assertThrows(
            ChainUnavailableException.class, () -> chainB.remoteStakeTable(A, new Epoch(7)));
    assertTrue(e.getMessage().contains("UnknownSource"), e.getMessage());
  }

  private void requireConfigurationError(
      BridgeAddress outbox, BridgeAddress inbox, long deploymentBlock, String key, String remedy)
      throws Exception {
    try (ChainConnector wrong = connector(anvilA, outbox, inbox, deploymentBlock)) {
      Mistake first = wrong.mistakes(A_TO_B).getFirst();
      assertEquals(key, first.key(), first.toString());
      assertTrue(first.remedy().contains(remedy), first.toString());
    }
  }

  @Test
  void wrongContractAddressesAreReportedWithTheCorrectOnes() throws Exception {
    assertEquals(List.of(), chainA.mistakes(A_TO_B));
    BridgeAddress outbox = onA.outbox();
    BridgeAddress inbox = onA.inbox();
    BridgeAddress noContract = TestBridge.OTHER_ADDRESS;
    RealContracts older = new RealContracts(anvilA, B);
    requireConfigurationError(noContract, inbox, 0, "outbox", "write " + outbox);
    requireConfigurationError(
        older.outbox(), inbox, 0, "inbox", "write both addresses from the same deployment");
    requireConfigurationError(outbox, noContract, 0, "inbox", "write " + inbox);
    requireConfigurationError(outbox, outbox, 0, "inbox", "write " + inbox);
    requireConfigurationError(inbox, outbox, 0, "outbox", "this is the Inbox");
    requireConfigurationError(
        noContract, noContract, 0, "outbox", "write the address of this chain's Outbox");
  }

  @Test
  void aDeploymentBlockAfterTheFirstMessageIsReported() throws Exception {
    long before = anvilA.blockNumber();
    onA.send(B, 0, 0, new byte[] {1});
    anvilA.mine(3);
    requireConfigurationError(
        onA.outbox(), onA.inbox(), before + 2, "deployment-block", "1 messages were sent before");
    try (ChainConnector good = connector(anvilA, onA.outbox(), onA.inbox(), before)) {
      assertEquals(List.of(), good.mistakes(A_TO_B));
    }
  }

  @Test
  void fundsAndOutstandingReceiptsAreReported() throws Exception {
    Funds funds = chainA.funds(BridgeAddress.fromHex(TestBridge.KEY.getAddress()), 1).orElseThrow();
    assertEquals(new BigInteger("de0b6b3a7640000000", 16), funds.balance());
    assertTrue(funds.delivery().signum() > 0);
    assertTrue(chainA.isAllReported(A_TO_B));
  }
}
