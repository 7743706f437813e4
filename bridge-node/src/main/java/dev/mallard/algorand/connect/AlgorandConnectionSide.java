package dev.mallard.algorand.connect;

import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.algorand.port.AlgorandPlanner;
import dev.mallard.chain.algorand.internal.app.Deposits;
import dev.mallard.chain.algorand.internal.app.OutboxClient;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.family.Deployment;
import dev.mallard.family.Planner;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.connect.Candidates;
import dev.mallard.family.connect.ConnectionSide;
import dev.mallard.family.connect.ConnectionTerms;
import dev.mallard.family.connect.MessagePrice;
import dev.mallard.family.connect.SourceLimits;
import dev.mallard.family.connect.Stages;
import dev.mallard.family.register.PermanentEffects;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An Algorand network's side of a connection. */
record AlgorandConnectionSide(AlgorandDeployment view, AlgorandWallet wallet)
    implements ConnectionSide {
  /** An estimate of a group's fees in microALGO, with the opcode budget for the largest set. */
  private static final long GROUP_FEES = 50_000;

  @Override
  public String account() {
    return wallet.address().toString();
  }

  @Override
  public boolean isAdmin() throws IOException {
    return view.chain().reader().globals().admin().equals(wallet.address());
  }

  @Override
  public void preflight(Consumer<String> warnings) throws IOException {
    if (view.chain().algod().status().isCatchingUp()) {
      throw new IOException(
          "chain "
              + id()
              + ": its algod is catching up; wait until it is in sync. Nothing was sent");
    }
  }

  @Override
  public List<String> describeStake(Set<BridgeAddress> excluded) {
    return List.of(
        "Chain "
            + id()
            + ": "
            + new StakeCoverage(StakeSource.BONDS, Optional.empty()).describe()
            + ".");
  }

  @Override
  public boolean isRegistered(BridgeAddress key) throws IOException {
    return view.chain().reader().bond(key).isPresent();
  }

  @Override
  public boolean isActive(BridgeAddress key) throws IOException {
    return view.registry()
        .validatorSet(view.registry().epoch())
        .filter(set -> set.table().indexOf(key).isPresent())
        .isPresent();
  }

  @Override
  public boolean admitsKeys() {
    return true;
  }

  @Override
  public Candidates candidates(ConnectionTerms terms) throws IOException {
    return planFirstEpoch(terms).candidates();
  }

  @Override
  public Activation planFirstEpoch(ConnectionTerms terms) throws IOException {
    return new Admission(this).plan(terms.excluded(), terms.admitted());
  }

  @Override
  public BigInteger weiPerGasMax() {
    return AlgorandPrices.WEI_PER_GAS_MAX;
  }

  @Override
  public BigInteger storedPrice(BigInteger weiPerGas) {
    return weiPerGas.compareTo(weiPerGasMax()) > 0
        ? weiPerGas
        : AlgorandPrices.weiPerGas(AlgorandPrices.price(weiPerGas));
  }

  @Override
  public long messageGas(Deployment remote, List<Candidates> sets) throws IOException {
    return messageGas(remote);
  }

  private long messageGas(Deployment remote) throws IOException {
    return AlgorandPrices.messageGas(
        view.outbox().limitsTo(remote.id()).validatorsMax(),
        remote.outbox().limitsTo(id()).validatorsMax(),
        remote.inbox().gasCosts());
  }

  @Override
  public Plan planOpening(Deployment remote, BigInteger weiPerGas) throws IOException {
    Step.Check isOpen = () -> view.outbox().opening(remote.id()).isPresent();
    if (isOpen.holds()) {
      return plan(List.of());
    }
    if (weiPerGas.compareTo(weiPerGasMax()) > 0) {
      throw MessagePrice.tooHigh(remote.id(), weiPerGas, view.family().currency());
    }
    SourceLimits own = view.outbox().limitsTo(remote.id());
    OutboxClient.Route route =
        new OutboxClient.Route(
            remote.id(),
            remote.file().outbox(),
            remote.file().inbox(),
            remote.inbox().fit(own),
            messageGas(remote),
            AlgorandPrices.price(weiPerGas));
    String description =
        ("open the stream to chain " + remote.id())
            + (" with its Inbox " + remote.family().notation().address(route.remoteInbox()))
            + (" and its Outbox " + remote.family().notation().address(route.remoteOutbox()))
            + (", permanently limit bundles to " + route.limits().gasMax() + " gas,")
            + (" and set the price: "
                + MessagePrice.exampleFee(storedPrice(weiPerGas), route.messageGas()))
            + (" ALGO per message with a gas limit of " + MessagePrice.EXAMPLE_GAS)
            + (" (" + route.price() + " microALGO per million gas, and ")
            + (route.messageGas() + " gas of overhead per message)");
    return plan(
        List.of(
            step(
                    description,
                    Deposits.STREAM,
                    isOpen,
                    view.chain().apps().outbox().open(wallet.signer(), route))
                .permanent(PermanentEffects.STREAM)));
  }

  @Override
  public Plan planRegistration(Deployment remote, Stages.FirstSet set) throws IOException {
    long pages =
        SourceRules.pages(
            remote.outbox().limitsTo(id()), view.chain().reader().globals().settings());
    List<Transaction> calls =
        view.chain()
            .apps()
            .inbox()
            .addSource(wallet.signer(), remote.id(), pages, set.validators().toUpdate());
    return plan(
        List.of(
            step(
                    set.describe()
                        + ", and permanently pay for "
                        + pages
                        + " pages of pending entries",
                    Deposits.source(pages),
                    () -> view.inbox().trustedSet(remote.id()).isPresent(),
                    calls)
                .permanent(PermanentEffects.REMOTE_SET)));
  }

  @Override
  public Plan planPrice(Deployment remote, BigInteger weiPerGas) {
    return plan(List.of());
  }

  @Override
  public Planner tokens() throws IOException {
    return new AlgorandPlanner(view, wallet);
  }

  @Override
  public boolean hasCouncil() {
    return false;
  }

  @Override
  public Plan planHandOver() throws IOException {
    throw new IOException("chain " + id() + " has no council");
  }

  @Override
  public void requireLedger(NamedTable ledger) throws IOException {
    throw refusal(ledger);
  }

  @Override
  public Plan planLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException {
    throw refusal(ledger);
  }

  private static IOException refusal(NamedTable ledger) {
    return new IOException(
        ("ledger " + ledger.table().rsm() + " cannot be connected to Algorand,")
            + " which accepts only attestations that name an Outbox. A ledger also pays no fees, and may have more validators than Algorand can verify");
  }

  /** Returns a step that sends the calls as one group, with a deposit in microALGO. */
  Step step(String description, long deposit, Step.Check isDone, List<Transaction> calls) {
    return new Step(
        description,
        deposit + GROUP_FEES,
        isDone,
        () -> wallet.execute(view.chain().apps(), calls));
  }

  Plan plan(List<Step> steps) {
    return wallet.plan(id().toString(), steps);
  }
}
