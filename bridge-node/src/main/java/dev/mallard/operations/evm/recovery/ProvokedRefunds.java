package dev.mallard.operations.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.operations.evm.transfer.DelayedPayouts;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.operations.family.model.recover.KeptRefund;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.web3j.protocol.core.methods.response.Log;

/**
 * The refunds that forged transfers have triggered on the source.
 *
 * <p>When a forged transfer fails on the destination, the destination sends a failure response, as
 * for any failed transfer. A source with contracts before version 2.1 then refunds tokens that were
 * never deposited. Later versions do so only if the forgery copies a genuine transfer's index and
 * payload. Because the destination really sent the response, no rewind voids it, and only the
 * source's administrator can cancel the refund.
 *
 * @param inFlight the indices of the failure responses to forged transfers that the source has not
 *     received yet, and would refund; ascending
 * @param waiting the refunds that are delayed payouts on the source
 * @param kept the refunds that have failed on the source, largest first
 */
public record ProvokedRefunds(List<Long> inFlight, List<Payout> waiting, List<KeptRefund> kept) {

  /** Finds the refunds that the forged transfers of one stream have triggered. */
  public static ProvokedRefunds find(Divergence divergence) throws IOException {
    Map<Hash32, OutboxEntry> answers = new HashMap<>();
    for (Delivery delivery : divergence.falseDeliveries()) {
      addAnswers(divergence, delivery, answers);
    }
    if (answers.isEmpty()) {
      return new ProvokedRefunds(List.of(), List.of(), List.of());
    }
    DeployedChain source = divergence.source();
    long received = source.acceptedFrom(divergence.destination());
    Set<Long> answered =
        answers.values().stream().map(ProvokedRefunds::answeredIndex).collect(Collectors.toSet());
    DelayedPayouts.Filter isProvoked;
    if (source.version().has(CLAIMS)) {
      isProvoked =
          event ->
              answered.contains(event.index())
                  && answers.containsKey(source.read(source.payouts().cause(event.id())));
    } else {
      Set<LogPosition> positions = positionsOnVersion1(divergence, answers.values());
      isProvoked =
          event ->
              answered.contains(event.index())
                  && positions.contains(new LogPosition(event.transaction(), event.logIndex()));
    }
    List<Payout> waiting =
        new DelayedPayouts(source)
            .waiting(divergence.destination().id(), source.file().deploymentBlock(), isProvoked);
    List<Long> inFlight =
        answers.values().stream()
            .map(OutboxEntry::index)
            .filter(index -> index > received)
            .sorted()
            .toList();
    List<OutboxEntry> delivered =
        answers.values().stream().filter(answer -> answer.index() <= received).toList();
    return new ProvokedRefunds(inFlight, waiting, kept(divergence, delivered));
  }

  private static List<KeptRefund> kept(Divergence divergence, List<OutboxEntry> delivered)
      throws IOException {

    List<KeptRefund> kept = new ArrayList<>();
    for (OutboxEntry entry : delivered) {
      AnswerPayload answer = new AnswerPayload(entry.payload());
      Optional<TokenTransfer> transfer = rules(divergence).tokens(answer);
      if (transfer.isPresent()
          && divergence.source().keptUntil(divergence.destination().id(), entry).signum() > 0) {
        TokenTransfer tokens = transfer.get();
        RsmId origin = new RsmId(tokens.homeChain());
        kept.add(new KeptRefund(answer.index(), origin, tokens.homeToken(), tokens.amount()));
      }
    }
    kept.sort(
        Comparator.comparing(KeptRefund::amount).reversed().thenComparingLong(KeptRefund::index));
    return List.copyOf(kept);
  }

  /**
   * Returns the log positions at which a delayed refund would appear if one of the given responses
   * had caused it. Version 1 contracts do not record which entry caused a payout. But a delayed
   * payout's event directly precedes the Inbox's event for the response, both in a delivery and in
   * a retry.
   */
  private static Set<LogPosition> positionsOnVersion1(
      Divergence divergence, Collection<OutboxEntry> answers) throws IOException {
    DeployedChain source = divergence.source();
    Set<Long> indices = answers.stream().map(OutboxEntry::index).collect(Collectors.toSet());
    return source
        .events(
            source.file().inbox(), Inbox.ANSWERRECEIVED_EVENT, divergence.destination().number())
        .all()
        .stream()
        .filter(log -> {
          var answer = InboxReader.ANSWER_RECEIVED.decode(log);
          return answer.handled() && indices.contains(answer.entry());
        })
        .map(LogPosition::before)
        .collect(Collectors.toSet());
  }

  private record LogPosition(Hash32 transaction, long index) {
    static LogPosition before(Log log) {
      return new LogPosition(
          Hash32.fromHex(log.getTransactionHash()), log.getLogIndex().longValueExact() - 1);
    }
  }

  private static void addAnswers(
      Divergence divergence, Delivery delivery, Map<Hash32, OutboxEntry> answers)
      throws IOException {
    DeployedChain destination = divergence.destination();
    DeployedChain source = divergence.source();
    List<Log> logs =
        destination
            .events(destination.file().outbox(), Outbox.SENT_EVENT, source.number())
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
            .map(DeliveryCalldata.Entry::index)
            .collect(Collectors.toSet());
    for (Sent sent : refunds) {
      if (forged.contains(answeredIndex(sent.entry()))
          && rules(divergence).accepts(new AnswerPayload(sent.entry().payload()))) {
        answers.put(sent.hash(), sent.entry());
      }
    }
  }

  private static RefundRules rules(Divergence divergence) {
    return new RefundRules(divergence.source(), divergence.destination().id());
  }

  private static long answeredIndex(OutboxEntry answer) {
    return new AnswerPayload(answer.payload()).index();
  }
}
