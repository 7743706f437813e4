package dev.mallard.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.ChainContracts;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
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
  // The layout of an answer in SystemPayload.sol.
  private static final int ANSWER = 2;
  private static final int SENDER_AT = 10;
  private static final int SENDER_BYTES = 20;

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
                                ChainContracts.ask(source.contracts().bridge().causeOf(event.id)))))
            : List.of();
    long inFlight = answers.values().stream().filter(entry -> entry.index() > received).count();
    return new ProvokedRefunds(Math.toIntExact(inFlight), waiting);
  }

  private static void addAnswers(
      Divergence divergence, Delivery delivery, Map<Hash32, OutboxEntry> answers)
      throws IOException {
    DeployedChain destination = divergence.destination();
    ChainFile source = divergence.source().file();
    StreamId back = new StreamId(destination.file().id(), source.id());
    List<Log> logs = new ArrayList<>();
    destination.scan(
        destination.file().outbox(),
        Outbox.SENT_EVENT,
        divergence.source().id(),
        delivery.block(),
        delivery.block(),
        logs::add);
    List<OutboxEntry> refunds =
        logs.stream()
            .filter(log -> log.getTransactionHash().equals(delivery.transaction()))
            .map(SentHistory::entryOf)
            .filter(entry -> isAnswerForBridge(entry, source))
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
        .filter(entry -> forged.contains(answered(entry)))
        .forEach(entry -> answers.put(new KeccakAccumulator().entryHash(back, entry), entry));
  }

  private static boolean isAnswerForBridge(OutboxEntry entry, ChainFile source) {
    return entry.has(OutboxEntry.SYSTEM)
        && entry.payload().get(0) == ANSWER
        && ChainContracts.isSame(
            entry.payload().slice(SENDER_AT, SENDER_BYTES).toHexString(), source.bridge().toHex());
  }

  private static long answered(OutboxEntry answer) {
    return answer.payload().getLong(1);
  }
}
