package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests bundle limits against the real contracts: how the connector reads them, and that a bundle
 * within them fits into a transaction.
 */
@Tag("OUT-3")
final class BundleLimitsTest {
  private static final StreamId OUT = new StreamId(new RsmId(7001), TestBridge.OTHER);
  private static final Bytes RETURNS = Bytes.repeat((byte) 0xaa, 20);
  private static final Bytes REVERTS = Bytes.repeat((byte) 0xbb, 20);

  /**
   * Bytecode that burns gas until at most 512 is left, and then pushes the offset and length of
   * 1,024 bytes of memory. The test appends {@code RETURN} or {@code REVERT}.
   */
  private static final String BURN = "0x5b6102005a116000576104006000";

  @TempDir private Path folder;

  @Test
  void anEndpointFailureIsNeverMistakenForAVersion1Outbox() throws Exception {
    try (Anvil anvil = Anvil.start(folder, OUT.source().value());
        MisbehavingRpc rpc = MisbehavingRpc.inFrontOf(anvil)) {
      RealContracts contracts = new RealContracts(anvil, OUT.destination());
      assertThrows(ChainUnavailableException.class, () -> read(rpc, contracts), "not final");
      anvil.mine(3);
      assertEquals(BundleLimits.V1, read(rpc, contracts));

      AtomicBoolean isFirst = new AtomicBoolean(true);
      rpc.inject((method, _, response) -> {
        if (method.equals("eth_call") && isFirst.getAndSet(false)) {
          StringBuilder words = new StringBuilder(response.get("result").stringValue());
          response.put(
              "result", words.replace(66, 130, String.format(Locale.ROOT, "%064x", 7)).toString());
        }
      });
      assertEquals(BundleLimits.V1, read(rpc, contracts), "one response has a wrong entry limit");
      List<Consumer<ObjectNode>> faults =
          List.of(
              response -> response.put("result", "0x"),
              reply -> reply.putNull("result"),
              rpcResponse -> rpcResponse.put("result", "0x" + "00".repeat(128)),
              rpcResponse -> {
                rpcResponse.remove("result");
                rpcResponse.putObject("error").put("code", 3).put("message", "execution reverted");
              });
      for (Consumer<ObjectNode> fault : faults) {
        for (Set<String> methods : List.of(Set.of("eth_call"), Set.of("eth_call", "eth_getCode"))) {
          rpc.inject((method, params, rpcResponse) -> {
            if (methods.contains(method)) {
              fault.accept(rpcResponse);
            }
          });
          assertThrows(ChainUnavailableException.class, () -> read(rpc, contracts));
        }
      }
    }
  }

  @Test
  @Tag("OUT-5")
  void oneWrongResponseDoesNotChooseTheSigningDomain() throws Exception {
    try (Anvil anvil = Anvil.start(folder, OUT.source().value());
        MisbehavingRpc rpc = MisbehavingRpc.inFrontOf(anvil);
        ChainConnector chain = connect(rpc, new RealContracts(anvil, OUT.destination()))) {
      anvil.mine(3);
      var expected = chain.namedOutboxes(OUT);
      AtomicBoolean isFirst = new AtomicBoolean(true);
      rpc.inject((method, _, response) -> {
        boolean isAddress =
            method.equals("eth_call") && response.path("result").stringValue("").length() == 66;
        if (isAddress && isFirst.getAndSet(false)) {
          response.put("result", String.format(Locale.ROOT, "0x%064x", 7));
        }
      });
      assertEquals(expected, chain.namedOutboxes(OUT));
      assertFalse(isFirst.get());
    }
  }

  private static ChainConnector connect(MisbehavingRpc rpc, RealContracts contracts) {
    return TestBridge.connector(
        new EvmOptions(
            OUT.source(),
            List.of(rpc.url()),
            Optional.empty(),
            contracts.outbox(),
            contracts.inbox(),
            contracts.registry(),
            Optional.empty(),
            0,
            Duration.ofHours(1),
            RpcLimits.DEFAULT,
            TestBridge.FEES));
  }

  private static BundleLimits read(MisbehavingRpc rpc, RealContracts contracts)
      throws ChainUnavailableException {
    try (ChainConnector chain = connect(rpc, contracts)) {
      return chain.bundleLimits(OUT);
    }
  }

  @Test
  void theInboxAcceptsAFullBundleOfEachWorstEntryWithTheModelsGas() throws Exception {
    try (Anvil anvil = Anvil.start(folder, OUT.source().value())) {
      RealContracts contracts = new RealContracts(anvil, OUT.destination());
      anvil.rpc("anvil_setCode", RETURNS.toHexString(), BURN + "f3");
      anvil.rpc("anvil_setCode", REVERTS.toHexString(), BURN + "fd");
      for (OutboxEntry entry : worstEntries()) {
        for (List<OutboxEntry> bundle : List.of(List.of(entry), fullBundle(entry))) {
          Delivery delivery = contracts.certified(bundle, 1);
          Map<String, String> call =
              Map.of(
                  "from",
                  anvil.account().toHex(),
                  "to",
                  contracts.inbox().toHex(),
                  "data",
                  InboxCalls.deliver(delivery),
                  "gas",
                  RpcCall.quantity(DeliveryCost.gas(delivery)));
          assertDoesNotThrow(
              () -> assertEquals("0x", anvil.rpc("eth_call", call, "latest").stringValue()),
              bundle.size()
                  + " entries of "
                  + entry.payload().size()
                  + " bytes, flags "
                  + entry.flags());
        }
      }
    }
  }

  @Test
  void everyEntryAndBundleFitsTheBudgetWithTheLargestCertificate() {
    for (OutboxEntry entry : worstEntries()) {
      int validators = TableUpdate.isIn(entry) ? TableUpdate.VALIDATORS_MAX : 100;
      DeliveryBudget budget = new DeliveryBudget(validators, StateGas.PRAGUE);
      long least = budget.transactionGasMin();
      long gas = budget.fit(BundleLimits.V1, least).orElseThrow().gasMax();
      assertTrue(DeliveryCost.gas(entry) <= gas);
      assertTrue(gas + DeliveryCost.certificateGas(validators, validators) <= least * 9 / 10);
      assertEquals(Optional.empty(), budget.fit(BundleLimits.V1, least - 1));
      assertEquals(Optional.of(BundleLimits.V1), budget.fit(BundleLimits.V1, Long.MAX_VALUE));
    }
  }

  @Test
  void noBundleReaches128KiBWithTheLargestCertificate() {
    int envelopeBytes = 200;
    int signers = TableUpdate.VALIDATORS_MAX;
    for (int size = 1; size <= 2_049; size += 32) { // These sizes need the most ABI padding.
      Delivery delivery =
          new Delivery(
              OUT,
              0,
              Hash32.ZERO,
              fullBundle(entry(RETURNS, 0, 0, filled(size))),
              Epoch.FIRST,
              1,
              Hash32.ZERO,
              filled(Math.ceilDiv(signers, 8)),
              filled(64 * signers));
      assertTrue(
          InboxCalls.deliver(delivery).length() / 2 + envelopeBytes < 128 * 1024,
          "payload " + size);
    }
  }

  private static List<OutboxEntry> worstEntries() {
    List<OutboxEntry> entries = new ArrayList<>();
    for (int size : List.of(0, 1_024, 8_192)) {
      for (long gas : List.of(10_000L, 2_000_000L)) {
        int answered = OutboxEntry.ANSWER | OutboxEntry.RECEIPT;
        entries.add(entry(RETURNS, gas, answered, filled(size)));
        entries.add(entry(REVERTS, gas, answered, filled(size)));
        entries.add(entry(REVERTS, gas, OutboxEntry.KEEP, filled(size)));
      }
      Bytes answerHead =
          Bytes.concatenate(Bytes.fromHexString("0x02000000000000000001"), REVERTS, Bytes.of(4, 0));
      entries.add(system(Bytes.concatenate(answerHead, filled(1_024 + size))));
    }
    entries.add(system(Bytes.concatenate(Bytes.of(1), filled(16_383)))); // Type 1 is a receipt.
    List<Validator> validators =
        IntStream.range(0, TableUpdate.VALIDATORS_MAX)
            .mapToObj(i ->
                new Validator(
                    i,
                    BridgeAddress.of(
                        Bytes.concatenate(filled(18), Bytes.ofUnsignedShort(i)).toArray()),
                    Stake.of(1)))
            .toList();
    StakeTable table =
        new StakeTable(
            OUT.destination(),
            new Epoch(2),
            validators,
            FaultModel.bft(Stake.of(validators.size())));
    entries.add(system(TableUpdate.write(table, Long.MAX_VALUE)));
    return entries;
  }

  private static List<OutboxEntry> fullBundle(OutboxEntry entry) {
    List<OutboxEntry> block = IntStream.rangeClosed(1, 100).mapToObj(i -> entry.at(i, 0)).toList();
    return block.subList(0, BundleLimits.V1.cut(block, 0));
  }

  private static OutboxEntry system(Bytes payload) {
    return entry(RETURNS, 0, OutboxEntry.SYSTEM, payload);
  }

  private static OutboxEntry entry(Bytes recipient, long gas, int flags, Bytes payload) {
    return new OutboxEntry(1, filled(20), recipient, gas, flags, 0, BigInteger.ONE, payload);
  }

  private static Bytes filled(int size) {
    return Bytes.repeat((byte) 0xff, size);
  }
}
