package dev.mallard.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.AnswerPayload;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.evm.transfer.DelayedPayouts;
import dev.mallard.evm.transfer.DelayedPayouts.Payout;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.web3j.protocol.core.methods.response.Log;

/**
 * A forged transfer that fails is answered like any other, so the source refunds what was never
 * paid. The answer is genuine: no rewind voids it, and only the source's administrator can cancel
 * it.
 *
 * @param inFlight answers that the source has not received
 * @param waiting refunds that wait on the source; version 1 does not record which they are
 */
public record ProvokedRefunds(int inFlight, List<Payout> waiting) {

  /** Those of one stream. */
  public static ProvokedRefunds find(Divergence divergence) throws IOException {
    Map<Hash32, OutboxEntry> answers = new HashMap<>();
    for (Delivery delivery : divergence.falseDeliveries()) {
      addAnswers(divergence, delivery, answers);
    }
    if (answers.isEmpty()) {
      return new ProvokedRefunds(0, List.of());
    }
    DeployedChain source = divergence.source();
    long received = source.acceptedFrom(divergence.destination());
    Set<Long> answered =
        answers.values().stream().map(ProvokedRefunds::answered).collect(Collectors.toSet());
    DelayedPayouts.Filter isProvoked =
        event ->
            answered.contains(event.index.longValue())
                && answers.containsKey(Hash32.of(ask(source.bridge().causeOf(event.id))));
    List<Payout> waiting =
        source.version().has(CLAIMS)
            ? new DelayedPayouts(source)
                .waiting(divergence.destination().id(), source.file().deploymentBlock(), isProvoked)
            : List.of();
    long inFlight = answers.values().stream().filter(entry -> entry.index() > received).count();
    return new ProvokedRefunds(Math.toIntExact(inFlight), waiting);
  }

  private static void addAnswers(
      Divergence divergence, Delivery delivery, Map<Hash32, OutboxEntry> answers)
      throws IOException {
    DeployedChain destination = divergence.destination();
    DeployedChain source = divergence.source();
    List<Log> logs =
        destination
            .events(destination.outbox(), Outbox.SENT_EVENT, source.number())
            .since(delivery.block())
            .upTo(delivery.block());
    List<Sent> refunds =
        logs.stream()
            .filter(log -> log.getTransactionHash().equals(delivery.transaction()))
            .map(log -> SentSearch.read(destination.file(), log))
            .filter(sent ->
                AnswerPayload.of(sent.entry())
                    .filter(answer -> answer.sender().equals(source.file().bridge()))
                    .isPresent())
            .toList();
    if (refunds.isEmpty()) {
      return;
    }
    Set<Long> forged =
        divergence.accepted().entries(delivery).stream()
            .filter(entry -> !divergence.sent().isSent(entry.index(), entry.hash()))
            .map(DeliveryCall.Entry::index)
            .collect(Collectors.toSet());
    refunds.stream()
        .filter(sent -> forged.contains(answered(sent.entry())))
        .forEach(sent -> answers.put(sent.hash(), sent.entry()));
  }

  private static long answered(OutboxEntry answer) {
    return new AnswerPayload(answer.payload()).index();
  }
}
