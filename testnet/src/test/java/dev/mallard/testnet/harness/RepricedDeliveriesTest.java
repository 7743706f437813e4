package dev.mallard.testnet.harness;

import static dev.mallard.chain.evm.StateGas.EXECUTION_GAS_MAX;
import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.WorstCaseGas;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.Geth;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Address;

/** Delivers the most expensive bundles that senders can cause to geth, under Amsterdam's rules. */
@Tag("system")
@Tag("OUT-3")
@Tag("DLV-2")
final class RepricedDeliveriesTest {
  private static final RsmId CHAIN = new RsmId(7001);
  private static final long DEFAULT_GAS_MAX = FeeOptions.DEFAULT.gasMax();
  private static final int DEFAULT_VALIDATORS_MAX = 100;

  /** Uses up its gas. */
  private static final String BURNS = "fe";

  /** Burns all but 512 gas, and reverts with a reason of 1,024 bytes. */
  private static final String REVERTS = "5b6102005a116000576104006000fd";

  /** Succeeds in a simulation, whose gas price is zero, and otherwise uses up its gas. */
  private static final String FAILS_WHEN_MINED = "3a600557005bfe";

  /** Writes a new storage slot. */
  private static final String WRITES = "600160005500";

  /**
   * EVM code that creates contracts of 2,000 bytes until it has used up the transaction's
   * reservoir, the extra gas for new state under EIP-8037.
   */
  private static final String DRAINS = "656107d06000f36000525b6006601a6000f0600a5700";

  @TempDir private Path folder;
  @AutoClose private Geth geth;
  @AutoClose private ChainConnector connector;
  private ChainClient chain;
  private Wallet admin;
  private Inbox inbox;
  private int sources;

  private void start(Geth.Fork fork, long gasMax) throws IOException {
    geth = Geth.start(folder, CHAIN.value(), fork);
    chain = geth.client();
    admin = Wallet.open(chain, 0);
    Address guardian = new Address(admin.address());
    Outbox outbox = chain.load(Outbox::load, chain.deploy(admin, Outbox.BINARY, List.of(guardian)));
    Address outboxAddress = new Address(outbox.getContractAddress());
    inbox =
        chain.load(
            Inbox::load, chain.deploy(admin, Inbox.BINARY, List.of(outboxAddress, guardian)));
    BridgeAddress registry = BridgeAddress.fromHex(admin.address());
    admin.send(
        outbox, BigInteger.ZERO, outbox.setWriters(inbox.getContractAddress(), registry.toHex()));
    connector =
        new EvmConnector(
            new EvmOptions(
                CHAIN,
                List.of(geth.url()),
                Optional.empty(),
                BridgeAddress.fromHex(outbox.getContractAddress()),
                BridgeAddress.fromHex(inbox.getContractAddress()),
                registry,
                Optional.empty(),
                0,
                Duration.ofHours(2),
                RpcLimits.DEFAULT,
                ChainProfile.NONE.fees(gasMax)),
            FinalityProof.NODE_IS_TRUSTED,
            new KeccakAccumulator(),
            new CredentialsSigner(Wallet.testCredentials(1)),
            InstantSource.system());
  }

  @Test
  void theProbeSeesTheForkBeforeAndAfterItComes() throws Exception {
    start(Geth.Fork.SCHEDULED, DEFAULT_GAS_MAX);
    StateGas amsterdam = new StateGas(110_020, 195_600, 1_530);
    assertEquals(StateGas.PRAGUE, geth.rpc().stateGas());
    assertEquals(amsterdam, geth.rpc().stateGasAhead());
    assertEquals(EXECUTION_GAS_MAX, geth.rpc().probe(false).profile().transactionGasMax());
    assertEquals(BundleLimits.V1, fit(DEFAULT_VALIDATORS_MAX));
    BundleLimits ofLargestSet = fit(700);

    geth.crossFork();
    chain.refresh();
    assertEquals(amsterdam, geth.rpc().stateGas());
    assertEquals(EvmVersion.CANCUN, chain.profile().evmVersion());
    assertTrue(chain.profile().transactionGasMax() > EXECUTION_GAS_MAX);
    assertEquals(ofLargestSet, fit(700), "limits that are chosen before the fork hold after it");
  }

  @Test
  void theWorstCaseGasSufficesForAFullBundleOfEachKindOfFailure() throws Exception {
    start(Geth.Fork.ACTIVE, DEFAULT_GAS_MAX);
    CertifiedSource source = source(4);
    WorstCaseGas worstCase = new WorstCaseGas(geth.rpc().stateGas());
    Bytes reverts = deploy(REVERTS);
    List<OutboxEntry> kinds = new ArrayList<>(List.of(source.update()));
    for (int size : List.of(0, 1_024, 8_192)) {
      Bytes payload = Bytes.repeat((byte) 0xff, size);
      for (int flags : List.of(OutboxEntry.RECEIPT, OutboxEntry.KEEP)) {
        kinds.add(entry(reverts, 10_000, flags, payload));
        kinds.add(entry(reverts, 2_000_000, flags, payload));
      }
      // A response to this chain's message 0. The contract that sent that message reverts, so the
      // Inbox stores the response for a retry.
      Bytes head = Bytes.fromHexString("0x02000000000000000002");
      Bytes response = Bytes.concatenate(head, reverts, Bytes.of(0, 0), payload);
      kinds.add(entry(reverts, 0, OutboxEntry.SYSTEM, response));
    }
    for (OutboxEntry kind : kinds) {
      List<OutboxEntry> block = Collections.nCopies(100, kind);
      for (int count : List.of(1, BundleLimits.V1.cut(block, 0))) {
        Delivery delivery = source.certified(block.subList(0, count), 1);
        assertEquals(
            Optional.empty(),
            chain.revertReason(
                admin.address(),
                inbox.getContractAddress(),
                InboxCalls.deliver(delivery),
                BigInteger.valueOf(worstCase.gas(delivery))),
            count + " entries of " + kind.payload().size() + " bytes, flags " + kind.flags());
      }
    }
  }

  @Test
  void failuresAndAnUpdateOfTheDefaultSetAreDeliveredWithoutAReservoir() throws Exception {
    start(Geth.Fork.ACTIVE, DEFAULT_GAS_MAX);
    CertifiedSource source = source(DEFAULT_VALIDATORS_MAX);
    Delivery delivery = source.certified(worstBundle(source, BundleLimits.V1, BURNS), 1);
    long gas = gasLimit(deliver(connector.submitter(source.stream()), delivery));
    assertTrue(gas > DEFAULT_GAS_MAX && gas <= EXECUTION_GAS_MAX, "gas limit " + gas);
    long bound = new WorstCaseGas(geth.rpc().stateGas()).gas(delivery);
    assertTrue(bound <= EXECUTION_GAS_MAX, "bound " + bound);
  }

  @Test
  void aRecipientThatUsesUpTheReservoirCannotBlockTheUpdateOfALargeSet() throws Exception {
    start(Geth.Fork.ACTIVE, DEFAULT_GAS_MAX);
    CertifiedSource unfitted = source(200);
    Delivery blocked = unfitted.certified(worstBundle(unfitted, BundleLimits.V1, DRAINS), 1);
    assertInstanceOf(
        Submission.TooLarge.class, connector.submitter(unfitted.stream()).submit(blocked));
    assertThrows(IOException.class, () -> ChainCapacity.fit(limits(200, false), chain));

    CertifiedSource source = source(200);
    Delivery delivery = source.certified(worstBundle(source, fit(200), DRAINS), 1);
    assertTrue(
        gasLimit(deliver(connector.submitter(source.stream()), delivery)) <= EXECUTION_GAS_MAX);
  }

  @Test
  void theUpdateOfTheLargestSetGetsAReservoirInABundleOfItsOwn() throws Exception {
    start(Geth.Fork.ACTIVE, DEFAULT_GAS_MAX);
    CertifiedSource source = source(700);
    OutboxEntry cheapest = entry(deploy(DRAINS), 10_000, 0, Bytes.EMPTY);
    assertEquals(1, fit(700).cut(List.of(cheapest, source.update()), 0));
    Delivery delivery = source.certified(List.of(source.update()), 1);
    assertTrue(
        gasLimit(deliver(connector.submitter(source.stream()), delivery)) > EXECUTION_GAS_MAX);
  }

  @Test
  void severalBundlesGetNoReservoirWhateverTheConfiguredMaximum() throws Exception {
    start(Geth.Fork.ACTIVE, 50_000_000);
    CertifiedSource source = source(4);
    OutboxEntry failing = entry(deploy(BURNS), 50_000, OutboxEntry.KEEP, Bytes.EMPTY);
    DeliverySubmitter submitter = connector.submitter(source.stream());
    assertInstanceOf(
        Submission.TooLarge.class,
        submitter.submit(source.certified(Collections.nCopies(116, failing), 2)));
    deliver(submitter, source.certified(Collections.nCopies(90, failing), 2));
  }

  @Test
  void recipientsThatFailOnlyWhenMinedCostOneRevert() throws Exception {
    start(Geth.Fork.SCHEDULED, DEFAULT_GAS_MAX);
    CertifiedSource source = source(DEFAULT_VALIDATORS_MAX);
    DeliverySubmitter submitter = connector.submitter(source.stream());
    Delivery delivery = source.certified(worstBundle(source, BundleLimits.V1, FAILS_WHEN_MINED), 1);
    geth.crossFork();
    assertFalse(mine(submitter, delivery).success());
    assertTrue(gasLimit(deliver(submitter, delivery)) <= EXECUTION_GAS_MAX);
  }

  @Test
  @Tag("DLV-1")
  void aReservoirDecidesOnlyOverAnEntryThatExceedsItsGasLimit() throws Exception {
    start(Geth.Fork.ACTIVE, DEFAULT_GAS_MAX);
    assertEquals(Bytes.of(1, 2), outcomesOfWrites(EXECUTION_GAS_MAX));
    assertEquals(Bytes.of(1, 1), outcomesOfWrites(2 * EXECUTION_GAS_MAX));
  }

  /**
   * Delivers two messages that each write a new storage slot, one with enough gas and one without,
   * and returns their outcomes. The transaction has the given gas limit, which any submitter may
   * choose.
   */
  private Bytes outcomesOfWrites(long transactionGas) throws Exception {
    List<OutboxEntry> entries =
        List.of(
            entry(deploy(WRITES), 120_000, 0, Bytes.EMPTY),
            entry(deploy(WRITES), 50_000, 0, Bytes.EMPTY));
    String data = InboxCalls.deliver(source(4).certified(entries, 1));
    String hash =
        chain.send(admin, inbox.getContractAddress(), BigInteger.ZERO, data, transactionGas);
    return Bytes.wrap(Inbox.getDeliveredEvents(chain.awaitReceipt(hash)).getFirst().outcomes);
  }

  /**
   * Returns a bundle with as many failing messages as fit before a final validator set update. With
   * {@link #DRAINS}, only the first message calls that code, with enough gas to use up a block's
   * reservoir of gas for new state (EIP-8037).
   */
  private List<OutboxEntry> worstBundle(CertifiedSource source, BundleLimits limits, String code)
      throws IOException {
    List<OutboxEntry> bundle = new ArrayList<>();
    if (code.equals(DRAINS)) {
      bundle.add(entry(deploy(DRAINS), 400_000, 0, Bytes.EMPTY));
    }
    Bytes failing = deploy(code.equals(DRAINS) ? BURNS : code);
    long left =
        limits.gasMax()
            - DeliveryCost.gas(source.update())
            - bundle.stream().mapToLong(DeliveryCost::gas).sum();
    long cheapest = DeliveryCost.gas(entry(failing, 10_000, 0, Bytes.EMPTY));
    long count = Math.min(limits.entriesMax() - 1L - bundle.size(), left / cheapest);
    long gas = 10_000 + (left / count - cheapest) * 61 / 63;
    bundle.addAll(
        Collections.nCopies((int) count, entry(failing, gas, OutboxEntry.RECEIPT, Bytes.EMPTY)));
    bundle.add(source.update());
    assertEquals(bundle.size(), limits.cut(bundle, 0));
    return bundle;
  }

  private BundleLimits fit(int validatorsMax) throws IOException {
    return ChainCapacity.fit(limits(validatorsMax, true), chain);
  }

  private static SourceLimits limits(int validatorsMax, boolean canLower) {
    return new SourceLimits(
        new RsmId(1),
        validatorsMax,
        BundleLimits.V1,
        canLower,
        false,
        new SourceLimits.Backlog(1, false, 1));
  }

  private CertifiedSource source(int validators) throws IOException {
    return new CertifiedSource(admin, inbox, new RsmId(++sources), validators);
  }

  private static OutboxEntry entry(Bytes recipient, long gas, int flags, Bytes payload) {
    Bytes sender = Bytes.repeat((byte) 0xff, 20);
    return new OutboxEntry(1, sender, recipient, gas, flags, 0, BigInteger.ONE, payload);
  }

  private Bytes deploy(String code) throws IOException {
    String length = Bytes.of(code.length() / 2).toUnprefixedHexString();
    String creation = "0x60" + length + "8060093d393df3" + code;
    return Bytes.fromHexString(
        chain.transact(admin, "", BigInteger.ZERO, creation).getContractAddress());
  }

  private long gasLimit(SubmissionStatus.Mined mined) throws IOException {
    return chain
        .web3j()
        .ethGetTransactionByHash(mined.transaction().toHex())
        .send()
        .getResult()
        .getGas()
        .longValueExact();
  }

  private static SubmissionStatus.Mined deliver(DeliverySubmitter submitter, Delivery delivery)
      throws Exception {
    SubmissionStatus.Mined mined = mine(submitter, delivery);
    assertTrue(mined.success());
    return mined;
  }

  private static SubmissionStatus.Mined mine(DeliverySubmitter submitter, Delivery delivery)
      throws Exception {
    Submission.Sent sent = assertInstanceOf(Submission.Sent.class, submitter.submit(delivery));
    List<SubmissionStatus.Mined> mined = new ArrayList<>();
    waitFor(
        "the delivery's receipt",
        Duration.ofSeconds(60),
        () -> submitter.check(sent) instanceof SubmissionStatus.Mined it && mined.add(it));
    return mined.getFirst();
  }
}
