package dev.mallard.algorand.price;

import dev.mallard.algorand.account.AlgorandAccounts;
import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChange;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.connect.AlgorandPrices;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.app.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.StreamBox;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Step;
import dev.mallard.family.price.FeeShare;
import dev.mallard.family.price.Price;
import dev.mallard.family.price.PriceBounds;
import dev.mallard.family.price.PriceCall;
import dev.mallard.family.price.PriceRange;
import dev.mallard.family.price.PriceSchedule;
import dev.mallard.family.price.PriceView;
import dev.mallard.family.price.RangeNotice;
import dev.mallard.guide.Governance.Notice;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An Algorand deployment's prices in wei per gas, and the call that changes them. */
public record AlgorandPriceView(Deployment chain, AlgorandChain deployment) implements PriceView {
  /** The Outbox's {@code BYTE_GAS}. */
  private static final long BYTE_GAS = 100;

  /** The call, and two calls that add budget for a move of the range. */
  private static final int TRANSACTIONS = 3;

  /** Algod has no index of logs, and keeps this many blocks unless it is archival. */
  private static final long BLOCKS_MAX = 1_000;

  public static PriceView of(Deployment view) throws IOException {
    return new AlgorandPriceView(view, ((AlgorandDeployment) view).chain());
  }

  @Override
  public String nativeUnit() {
    return AlgorandChain.ALGO.label();
  }

  @Override
  public Optional<PriceView.Terms> terms(RsmId destination) throws IOException {
    Optional<StreamBox> stream = stream(destination);
    Instant now = deployment.time();
    return stream.map(box -> termsOf(deployment.id(), destination, box, now));
  }

  /** Returns a warning if the stream's price range has moved in the last 30 days. */
  public static List<Notice> notices(RsmId source, RsmId destination, StreamBox box, Instant now) {
    Instant movedAt = Instant.ofEpochSecond(box.priceCentreMovedAt());
    if (!box.isRangeMoved() || !movedAt.plus(PriceBounds.RANGE_INTERVAL).isAfter(now)) {
      return List.of();
    }
    return List.of(
        new RangeNotice(source, destination, rangeOf(box), movedAt).moved(box.hasTokens()));
  }

  private static PriceRange rangeOf(StreamBox box) {
    return new PriceRange(
        new Price(AlgorandPrices.weiPerGas(box.priceCentre()), box.messageGas()),
        AlgorandPrices.RULES);
  }

  static PriceView.Terms termsOf(RsmId source, RsmId destination, StreamBox box, Instant now) {
    long quietSince =
        Math.max(box.priceCentreMovedAt(), Math.max(box.disturbedUntil(), box.payoutsResumeAt()));
    PriceSchedule.Stage whileEmpty =
        box.hasTokens() ? PriceSchedule.Stage.BOUND : PriceSchedule.Stage.UNBOUND;
    return new PriceView.Terms(
        now,
        new Price(AlgorandPrices.weiPerGas(box.price()), box.messageGas()),
        new PriceBounds(
            rangeOf(box),
            Instant.ofEpochSecond(box.priceSetAt()),
            Optional.of(Instant.ofEpochSecond(quietSince))),
        box.count() == 0 ? whileEmpty : PriceSchedule.Stage.STARTED,
        box.messageGas(),
        BYTE_GAS,
        notices(source, destination, box, now));
  }

  @Override
  public FeeShare share() {
    return FeeShare.MOST;
  }

  @Override
  public boolean hasExitPrice() {
    return true;
  }

  @Override
  public boolean isAnnounced(RsmId remote) throws IOException {
    return stream(remote).filter(StreamBox::isAnnounced).isPresent();
  }

  @Override
  public BigInteger gasPrice() throws IOException {
    return chain.inbox().gasCosts().weiPerGasMin();
  }

  @Override
  public PriceView.Deliveries deliveries(RsmId source, int deliveriesMax, long blocks)
      throws IOException {
    DeliveryMeter meter = new DeliveryMeter(source, gasPrice(), deliveriesMax);
    Set<Address> validators = validatorAccounts();
    long last = deployment.algod().status().lastRound();
    long first =
        Math.max(deployment.file().deploymentBlock(), last - Math.min(blocks, BLOCKS_MAX) + 1);
    for (long round = last; round >= first && !meter.isFull(); round--) {
      try {
        meter.addOlderBlock(
            InboxCall.in(deployment.algod().block(round), deployment.apps(), validators));
      } catch (AlgodException.NotFound pruned) {
        break;
      } catch (IllegalArgumentException malformed) {
        throw new IOException(
            "round " + round + " of chain " + id() + " has a malformed call", malformed);
      }
    }
    return meter.totals();
  }

  /** The bounds already include every disturbance. */
  @Override
  public boolean isMoveRefused(RsmId destination, PriceSchedule.Step step) {
    return false;
  }

  @Override
  public PriceCall call(AccountKey key, ChainDescriptor destination, PriceSchedule.Step step)
      throws IOException {
    AlgorandWallet wallet = deployment.wallet(key);
    long price = AlgorandPrices.price(step.price().weiPerGas());
    String description =
        ("set the price of messages to "
                + destination.label()
                + " to "
                + AlgorandAccounts.algo(price)
                + " for a million gas")
            + (step.movesRange() ? ", which moves the price range: notices restart" : "");
    Transaction call =
        deployment.apps().outbox().setPrice(wallet.signer(), destination.id(), price);
    Step.Check isDone =
        () -> stream(destination.id()).filter(box -> box.price() == price).isPresent();
    long cost = TRANSACTIONS * deployment.algod().transactionParams().minFee();
    Step send =
        new Step(description, cost, isDone, () -> wallet.execute(deployment.apps(), List.of(call)));
    return new PriceCall(
        new AlgorandChange(
            deployment, deployment.file().outbox(), wallet, send, /* needsAdmin= */ true),
        List.of(),
        List::of);
  }

  /** Other accounts could distort the result with needlessly expensive deliveries. */
  private Set<Address> validatorAccounts() throws IOException {
    return chain.registry().validatorSet(chain.registry().epoch()).map(NamedTable::table).stream()
        .flatMap(table -> IntStream.range(0, table.size()).mapToObj(table::keyOf))
        .map(BridgeKeyAccount::address)
        .collect(Collectors.toSet());
  }

  private Optional<StreamBox> stream(RsmId destination) throws IOException {
    return deployment.reader().stream(destination).map(BridgeReader.At::value);
  }
}
