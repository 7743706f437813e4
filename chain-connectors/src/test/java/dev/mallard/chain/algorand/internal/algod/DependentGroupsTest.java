package dev.mallard.chain.algorand.internal.algod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses an algod in real consensus, because one in dev mode has neither a pool nor empty blocks. */
@Tag("clients")
final class DependentGroupsTest {
  private static final int ATTEMPTS = 5;

  @Test
  void aGroupSharesTheBlockOfTheGroupThatFundsIt(@TempDir Path folder) throws IOException {
    try (DevAlgod node = DevAlgod.startWithConsensus(folder)) {
      Algod algod = node.client();
      Signer rich = node.newAccount(10_000_000);
      boolean isShared = false;
      // A round can end between the two groups.
      for (int i = 0; i < ATTEMPTS && !isShared; i++) {
        Signer fresh = new Ed25519Signer(Sha512t256.hash("unfunded " + i));
        SignedGroup first = signed(algod, Transaction.pay(rich, fresh.address(), 200_000));
        SignedGroup second = signed(algod, Transaction.pay(fresh, rich.address(), 1));
        algod.send(first);
        algod.send(first);
        long round = algod.sendAndWait(second).getFirst().confirmedRound();
        isShared = algod.pendingTransaction(first.ids().getFirst()).confirmedRound() == round;
      }
      assertTrue(isShared);

      long last = algod.status().lastRound();
      algod.waitForBlockAfter(last);
      Block empty = algod.block(last + 1);
      assertEquals(List.of(), empty.transactions());
      assertEquals(algod.block(last).hash(), empty.previous());
    }
  }

  private static SignedGroup signed(Algod algod, Transaction payment) throws IOException {
    TransactionParams params = algod.transactionParams();
    return new Group(List.of(payment.withFee(params.minFee())), params).sign();
  }
}
