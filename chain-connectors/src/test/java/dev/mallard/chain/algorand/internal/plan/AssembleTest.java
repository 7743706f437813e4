package dev.mallard.chain.algorand.internal.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.SampleApp;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.tx.Ed25519Signer;
import dev.mallard.chain.algorand.internal.tx.Group;
import dev.mallard.chain.algorand.internal.tx.LogicSignature;
import dev.mallard.chain.algorand.internal.tx.References;
import dev.mallard.chain.algorand.internal.tx.Signer;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.algorand.internal.tx.TransactionParams;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

/** Completes groups from stated needs, which takes no algod. */
final class AssembleTest {
  private static final long APP = 7;
  private static final Signer KEY = new Ed25519Signer(Bytes32.ZERO);
  private static final Signer PROGRAM =
      LogicSignature.signing(Bytes.of(12, 1), 2_000, id -> List.of(Bytes.wrap(new byte[1_000])));

  @Test
  void aCallWithinItsOwnLimitsGetsOnlyItsFee() throws IOException {
    assertEquals(List.of(3_005L), fees(assemble(KEY, new Needs(assets(8), 700, 0, 2, 41), 0)));
  }

  @Test
  void referencesAndBudgetShareFillers() throws IOException {
    assertEquals(List.of(2_000L, 0L), fees(assemble(KEY, new Needs(assets(9), 1_350, 0, 0, 0), 0)));
    assertEquals(List.of(3_000L, 0L), fees(assemble(KEY, new Needs(assets(9), 1_351, 0, 0, 0), 0)));
  }

  @Test
  void fillersOfALogicSignatureCountTheirOwnCost() throws IOException {
    assertEquals(
        2, assemble(PROGRAM, new Needs(List.of(), 0, 36_000, 0, 0), 0).transactions().size());
    assertEquals(
        3, assemble(PROGRAM, new Needs(List.of(), 0, 36_001, 0, 0), 0).transactions().size());
  }

  @Test
  void needsBeyondAGroupAreRejected() {
    for (Needs needs :
        List.of(
            new Needs(assets(129), 0, 0, 0, 0),
            new Needs(List.of(), 200_000, 0, 0, 0),
            new Needs(List.of(), 0, 320_001, 0, 0),
            new Needs(List.of(), 0, 0, 257, 0))) {
      assertThrows(AlgodException.Rejected.class, () -> assemble(KEY, needs, 0));
    }
  }

  @Test
  void aCongestedPoolGetsItsPriceFromEachOfThePayersTransactions() throws IOException {
    for (Signer payer : List.of(KEY, PROGRAM, LogicSignature.of(Bytes.of(12, 1), Bytes.of(5)))) {
      for (long price : new long[] {1, 20}) {
        Group group = assemble(payer, new Needs(assets(17), 5_000, 0, 0, 0), price);
        long least = fees(assemble(payer, new Needs(assets(17), 5_000, 0, 0, 0), 0)).getFirst();
        assertTrue(fees(group).stream().mapToLong(Long::longValue).sum() >= least);
        for (MsgpackMap unsigned : group.unsigned()) {
          MsgpackMap fields = unsigned.get("txn").map();
          assertTrue(fields.get("fee").uint64() >= price * payer.sign(fields).encoded().size());
        }
      }
    }
  }

  @Test
  void noPriceRaisesTheFeeAboveOneAlgo() {
    for (long price : new long[] {10_000, 1L << 61, Long.MAX_VALUE}) {
      assertThrows(
          AlgodException.Rejected.class,
          () -> assemble(KEY, new Needs(assets(17), 0, 0, 0, 0), price));
    }
  }

  private static Group assemble(Signer payer, Needs needs, long feePerByte) throws IOException {
    try (StubHttpServer useless = StubHttpServer.responding(request -> "")) {
      Algod algod = new Algod(URI.create(useless.url()), "");
      return new GroupPlanner(algod, payer, count -> SampleApp.ADD_BUDGET.call(payer, APP, count))
          .assemble(
              List.of(Transaction.call(payer, APP, List.of())),
              needs,
              new TransactionParams("test", Bytes32.ZERO.not(), 1_000, feePerByte, 1, 2));
    }
  }

  private static List<Long> fees(Group group) {
    return group.unsigned().stream()
        .map(each -> each.get("txn").map().get("fee").uint64())
        .toList();
  }

  private static List<References> assets(int count) {
    return LongStream.rangeClosed(1, count).mapToObj(References::asset).toList();
  }
}
