package dev.mallard.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.AnswerPayload;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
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
public record ProvokedRefunds(int inFlight, List<ForgedPayout> waiting) {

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
    long received =
        AcceptedHistory.state(/* source= */ divergence.destination(), /* destination= */ source)
            .count();
    Set<Long> answered =
        answers.values().stream().map(ProvokedRefunds::answered).collect(Collectors.toSet());
    List<ForgedPayout> waiting =
        source.version().has(CLAIMS)
            ? ForgedPayout.waiting(
                source,
                divergence.destination(),
                source.file().deploymentBlock(),
                event ->
                    answered.contains(event.index.longValue())
                        && answers.containsKey(
                            Hash32.of(
                                ContractViews.ask(source.contracts().bridge().causeOf(event.id)))))
            : List.of();
    long inFlight = answers.values().stream().filter(entry -> entry.index() > received).count();
    return new ProvokedRefunds(Math.toIntExact(inFlight), waiting);
  }

  private static void addAnswers(
      Divergence divergence, Delivery delivery, Map<Hash32, OutboxEntry> answers)
      throws IOException {
    DeployedChain destination = divergence.destination();
    ChainFile source = divergence.source().file();

    List<Log> logs = new ArrayList<>();
    destination.scan(
        destination.file().outbox(),
        Outbox.SENT_EVENT,
        divergence.source().id(),
        delivery.block(),
        delivery.block(),
        logs::add);
    List<Sent> refunds =
        logs.stream()
            .filter(log -> log.getTransactionHash().equals(delivery.transaction()))
            .map(log -> SentSearch.read(destination.file(), log))
            .filter(sent ->
                AnswerPayload.of(sent.entry())
                    .filter(answer -> answer.sender().equals(source.bridge()))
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
