package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.EventQuery;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.price.Price;
import dev.mallard.evm.price.PriceBounds;
import dev.mallard.evm.price.PriceHistory;
import dev.mallard.evm.price.PriceSchedule;
import dev.mallard.evm.price.StreamPrice;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * A planned change of a stream's message price. The Outbox accepts only prices within a range that
 * moves gradually, so reaching the target price may take several steps.
 *
 * @param isRangeHeld whether the Outbox refused a simulated step that moves the range, as it does
 *     for some time after a pause or a cancelled payout. The Outbox does not expose when that time
 *     began, so the schedule assumes that it begins now
 */
public record PriceChange(StreamPrice stream, PriceSchedule schedule, boolean isRangeHeld) {
  private static final long GAS = 100_000;
  private static final long MOVING_GAS = 200_000;

  /**
   * Plans the steps from the stream's current message price to {@code wanted}. If the first step is
   * due now and would move the Outbox's range of allowed prices, it is simulated; if the Outbox
   * refuses it, the schedule is postponed.
   */
  public static PriceChange plan(StreamPrice stream, Price wanted) throws IOException {
    PriceSchedule schedule = schedule(stream, stream.bounds(), wanted);
    if (schedule.steps().isEmpty() || !isMoveRefused(stream, schedule.steps().getFirst())) {
      return new PriceChange(stream, schedule, false);
    }
    PriceBounds held =
        new PriceBounds(
            stream.bounds().range(), stream.bounds().setAt(), Optional.of(stream.now()));
    return new PriceChange(stream, schedule(stream, held, wanted), true);
  }

  private static PriceSchedule schedule(StreamPrice stream, PriceBounds bounds, Price wanted) {
    return PriceSchedule.plan(stream.price(), bounds, stream.stage(), wanted, stream.now());
  }

  private static boolean isMoveRefused(StreamPrice stream, PriceSchedule.Step step)
      throws IOException {
    PinnedChain source = stream.source();
    if (!step.movesRange() || step.notBefore().isAfter(source.time())) {
      return false;
    }
    String data = setPrice(stream, step.price()).encodeFunctionCall();
    String admin = callView(source.outbox().admin());
    return source.chain().revertReason(admin, source.file().outbox().toHex(), data).isPresent();
  }

  private static RemoteFunctionCall<?> setPrice(StreamPrice stream, Price price) {
    return stream
        .source()
        .outbox()
        .setPrice(
            stream.destination().number(),
            price.weiPerGas(),
            BigInteger.valueOf(price.messageGas()));
  }

  /**
   * Returns the first step of the price schedule; empty if there is none, its time has not come, or
   * the schedule cannot reach the target price.
   */
  public Optional<PriceSchedule.Step> dueStep() {
    return schedule.steps().stream()
        .findFirst()
        .filter(step -> schedule.isReachable() && !step.notBefore().isAfter(stream.now()));
  }

  /**
   * Returns the administrator's {@code setPrice} call for one step of the price schedule. {@code
   * deployment} must be the stream's source chain.
   */
  public AdminChange call(WritableChain deployment, PriceSchedule.Step step) {
    EventQuery later =
        deployment
            .events(deployment.outbox(), Outbox.PRICESET_EVENT, stream.destination().number())
            .since(stream.source().block() + 1);
    String description =
        ("set the price of messages to " + ChainText.label(stream.destination().file()))
            + (" to " + step.price().text())
            + (step.movesRange()
                ? ", which moves the price range: holders are warned, and notices restart"
                : "");
    return new AdminChange(
        deployment,
        "Outbox",
        setPrice(stream, step.price()),
        description,
        step.movesRange() ? MOVING_GAS : GAS,
        () -> later.newest().map(PriceHistory::priceIn).equals(Optional.of(step.price())));
  }

  /** Returns the council's open proposals for this stream's price; none without a council. */
  public List<CouncilClient.Proposal> openProposals() throws IOException {
    PinnedChain source = stream.source();
    Optional<CouncilClient> council = CouncilClient.at(source, callView(source.outbox().admin()));
    if (council.isEmpty()) {
      return List.of();
    }
    String call = "Outbox.setPrice " + stream.destination().number() + " ";
    return council.get().proposals().stream()
        .filter(proposal -> !proposal.isMade() && proposal.text().startsWith(call))
        .toList();
  }
}
