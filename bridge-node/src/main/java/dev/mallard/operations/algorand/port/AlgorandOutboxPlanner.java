package dev.mallard.operations.algorand.port;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.operations.algorand.client.AlgorandAccounts;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChange;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.algorand.connect.SetupSteps;
import dev.mallard.operations.algorand.replace.AlgorandReplacement;
import dev.mallard.operations.algorand.validator.AlgorandEarnings;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.OutboxPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.price.PriceCall;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/** Plans calls of the Outbox of an Algorand network. */
record AlgorandOutboxPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements OutboxPlanner {
  /**
   * The transactions that a price change pays fees for: the call, and two calls that add opcode
   * budget in case the allowed price range moves.
   */
  private static final int PRICE_TRANSACTIONS = 3;

  @Override
  public Plan open(Deployment remote, BigInteger wanted) throws IOException {
    SetupSteps setup = new SetupSteps(deployment.chain(), wallet);
    Step.Check isOpen = () -> deployment.outbox().opening(remote.id()).isPresent();
    if (isOpen.holds()) {
      return setup.plan(List.of());
    }
    // If an interrupted run's group may still execute, reuse that group's price, which its record's
    // label contains. The wanted price changes with the gas market, but a recorded group can only
    // be sent again unchanged.
    String prefix = "open " + deployment.chain().apps().outbox().id() + " " + remote.id() + " at ";
    BigInteger weiPerGas =
        wallet
            .history()
            .newest(prefix)
            .filter(earlier -> earlier.status().isOpen())
            .map(earlier -> new BigInteger(earlier.label().substring(prefix.length())))
            .orElse(wanted);
    if (weiPerGas.compareTo(AlgorandPrices.RULES.max()) > 0) {
      throw MessagePrice.tooHigh(remote.id(), weiPerGas, deployment.family().traits().currency());
    }
    SourceLimits own = deployment.outbox().limitsTo(remote.id());
    OutboxClient.Route route =
        new OutboxClient.Route(
            remote.id(),
            remote.file().outbox(),
            remote.file().inbox(),
            remote.inbox().fit(own),
            deployment.outbox().messageGas(remote, List.of()),
            AlgorandPrices.price(weiPerGas));
    String description =
        ("open the stream to " + chainLabel(remote.id()))
            + (" with its Inbox "
                + remote.family().traits().notation().address(route.remoteInbox()))
            + (" and its Outbox "
                + remote.family().traits().notation().address(route.remoteOutbox()))
            + (", permanently limit bundles to " + route.limits().gasMax() + " gas,")
            + (" and set the price: "
                + MessagePrice.exampleFee(
                    AlgorandPrices.RULES.roundUp(weiPerGas), route.messageGas()))
            + (" ALGO per message with a gas limit of " + MessagePrice.EXAMPLE_GAS)
            + (" (" + route.price() + " microALGO per million gas, and ")
            + (route.messageGas() + " gas of overhead per message)");
    Step step =
        setup
            .step(
                description,
                Deposits.STREAM,
                isOpen,
                deployment.chain().apps().outbox().open(wallet.signer(), route))
            .permanent(PermanentEffects.STREAM);
    return setup.plan(List.of(step.labelled(prefix + weiPerGas)));
  }

  @Override
  public Plan setFirstPrice(Deployment remote, BigInteger weiPerGas) throws IOException {
    return new SetupSteps(deployment.chain(), wallet).plan(List.of());
  }

  @Override
  public Plan setAnnounced(RsmId remote, boolean announces) throws IOException {
    var replacement = new AlgorandReplacement(deployment, deployment.chain(), wallet);
    return announces ? replacement.planAnnouncement(remote) : replacement.planWithdrawal(remote);
  }

  @Override
  public Plan claimFees(RsmId validatorChain, BridgeAddress key, List<EpochFees> epochs)
      throws IOException {
    return new AlgorandEarnings(deployment.chain(), validatorChain, key).planClaim(wallet, epochs);
  }

  @Override
  public PriceCall changePrice(
      ChainDescriptor destination,
      PriceTerms terms,
      PriceSchedule.Step step,
      boolean findsCompeting)
      throws IOException {
    AlgorandChain chain = deployment.chain();
    long price = AlgorandPrices.price(step.price().weiPerGas());
    String description =
        ("set the price of messages to "
                + destination.label()
                + " to "
                + AlgorandAccounts.algo(price)
                + " for a million gas")
            + (step.movesRange() ? ", which moves the price range: notices restart" : "");
    Transaction call = chain.apps().outbox().setPrice(wallet.signer(), destination.id(), price);
    Step.Check isDone =
        () ->
            chain.reader().stream(destination.id())
                .filter(box -> box.value().price() == price)
                .isPresent();
    long cost = PRICE_TRANSACTIONS * chain.params().minFee();
    Step send = new Step(description, cost, isDone, wallet.group(chain.apps(), List.of(call)));
    return new PriceCall(
        new AlgorandChange(chain, chain.file().outbox(), wallet, send, /* needsAdmin= */ true),
        List.of(),
        List.of());
  }
}
