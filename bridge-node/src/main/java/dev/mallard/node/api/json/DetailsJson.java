package dev.mallard.node.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.route.RouteHold;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;

/** The response of {@code /v1/messages/{id}/details}. */
public record DetailsJson(
    Bytes payload,
    long gasLimit,
    long flags,
    long deadline,
    BigInteger fee,
    Cost source,
    Optional<BridgeAddress> transferSender,
    Optional<Cost> delivery,
    Optional<Bytes> result,
    Optional<Retry> retry,
    Optional<GatewayFailure> gatewayFailure,
    Optional<Held> held,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hasHoldEnded,
    Optional<Display> display) {
  /**
   * The sender's full address, for a chain on which the Outbox entry holds only a hash of that
   * address.
   */
  record Display(String sender) {}

  record Cost(long gasUsed, int messages, Optional<BigInteger> gasFee) {}

  /**
   * The deadline for retrying a failed message. Both fields are empty if the message can be retried
   * at any time.
   */
  record Retry(Optional<String> untilAt, Optional<Long> untilMillis) {}

  record Held(boolean isPaused, boolean awaitsVerifier, Optional<Long> untilMillis) {}

  record GatewayFailure(String name, String text, Bytes data, Hash32 entryHash) {}

  /** Converts a message's details to their JSON form, using {@code guide} to decode revert data. */
  public static DetailsJson of(
      MessageDetails details, Optional<RouteHold> hold, BridgeGuide guide) {
    OutboxEntry entry = details.entry();
    return new DetailsJson(
        entry.payload(),
        entry.gasLimit(),
        entry.flags(),
        entry.deadlineSeconds(),
        entry.fee(),
        cost(details.source()),
        details.transferSender(),
        details.delivery().map(DetailsJson::cost),
        details.result(),
        details.keptUntilSeconds().stream().mapToObj(DetailsJson::retryUntil).findAny(),
        details.gatewayFailure().map(failure -> failure(failure, guide.explain(failure.reason()))),
        hold.flatMap(state ->
            state instanceof RouteHold.Waiting waiting
                ? Optional.of(held(waiting))
                : Optional.empty()),
        hold.filter(state -> state instanceof RouteHold.Ended).isPresent(),
        details.senderAccount().map(Display::new));
  }

  private static Cost cost(MessageDetails.Cost cost) {
    BigInteger gas = BigInteger.valueOf(cost.gasUsed());
    return new Cost(
        cost.gasUsed(),
        cost.messages(),
        cost.weiPerGas().map(gas::multiply).map(cost.dataFeeWei()::add));
  }

  private static Held held(RouteHold.Waiting hold) {
    return new Held(
        hold.isPaused(),
        hold.readyAt().isEmpty(),
        hold.readyAt().map(Instant::toEpochMilli).flatMap(Json::unlessZero));
  }

  private static Retry retryUntil(long seconds) {
    Optional<Long> until = Optional.of(seconds).filter(end -> end != Long.MAX_VALUE);
    return new Retry(until.map(Json::timeOfSeconds), until.map(TimeUnit.SECONDS::toMillis));
  }

  private static GatewayFailure failure(MessageDetails.GatewayFailure at, BridgeGuide.Revert why) {
    return new GatewayFailure(why.name(), why.text(), at.reason(), at.entryHash());
  }
}
