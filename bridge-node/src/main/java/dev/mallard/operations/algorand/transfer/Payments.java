package dev.mallard.operations.algorand.transfer;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;
import static dev.mallard.operations.algorand.client.AlgorandAccounts.withinSupply;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.algorand.client.AlgodEndpoint;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandGroup;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.account.NetworkId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** Pays accounts on Algorand. Each payment is signed only once. */
public record Payments(AlgodEndpoint node, Optional<AlgorandChainFile> file, NetworkId network) {

  private static final int NOTE_BYTES = 8;

  /** Plans one payment to each recipient. Fails if a recipient cannot safely receive it. */
  public Plan plan(
      AccountKey payer,
      List<String> recipients,
      BigInteger amount,
      BiConsumer<String, String> onPaid)
      throws IOException {
    long microAlgos = withinSupply(amount);
    AlgorandWallet wallet = node.wallet(payer);
    TransactionParams params = node.params();
    List<Step> steps = new ArrayList<>();
    for (String to : recipients) {
      Address recipient = Address.parse(to);
      requireReceivable(recipient, microAlgos);
      // Without the note, equal payments of two commands in one round would be one transaction.
      Transaction payment =
          Transaction.pay(wallet.signer(), recipient, microAlgos)
              .withNote(Bytes.random(NOTE_BYTES));
      AlgorandGroup group =
          new AlgorandGroup(
              wallet,
              Optional.empty(),
              new AlgorandGroup.Payment(List.of(payment), Optional.empty()));
      long minimumBalance = steps.isEmpty() ? node.shortfall(wallet.address()) : 0;
      steps.add(
          new Step(
                  "send " + algo(microAlgos) + " to " + to + " on " + network.label(),
                  AlgodEndpoint.cost(List.of(payment), params) - microAlgos + minimumBalance,
                  () -> false,
                  group.then(paid -> onPaid.accept(to, paid.reference().id().toString())))
              .sending(microAlgos)
              .paying(microAlgos + " " + recipient));
    }
    return wallet.plan(network.chain().map(String::valueOf).orElse(node.network()), steps);
  }

  private void requireReceivable(Address recipient, long microAlgos) throws IOException {
    boolean isBridge =
        file.map(AlgorandChainFile::apps).stream()
            .flatMap(apps -> Stream.of(apps.outbox().id(), apps.inbox().id(), apps.registry().id()))
            .map(Address::ofApplication)
            .anyMatch(recipient::equals);
    if (isBridge || isTokenBridge(recipient)) {
      throw new IOException(
          recipient + " belongs to one of the bridge's applications, where the ALGO would be lost");
    }
    long needed = node.shortfall(recipient);
    if (microAlgos < needed) {
      throw new IOException(
          recipient + " would stay below its minimum balance: send at least " + algo(needed));
    }
  }

  /**
   * Returns whether the recipient is the TokenBridge's account. It is false for an unfinished
   * deployment, whose Outbox names no TokenBridge.
   */
  private boolean isTokenBridge(Address recipient) throws IOException {
    try {
      return file.isPresent()
          && recipient.equals(TokenReader.of(node.reader(file.get().apps())).client().address());
    } catch (AlgodException.NotFound absent) {
      return false;
    }
  }
}
