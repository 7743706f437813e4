package dev.mallard.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.RECORDED_TRANSFERS;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.evm.transfer.DelayedPayouts;
import dev.mallard.family.model.audit.TokenAccounts;
import dev.mallard.family.model.claim.Payout;
import dev.mallard.family.model.guide.AnswerPayload;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 */
public record ProvokedRefunds(List<Long> inFlight, List<Payout> waiting) {

  /** Finds the refunds that the forged transfers of one stream have triggered. */
  public static ProvokedRefunds find(Divergence divergence) throws IOException {
    Map<Hash32, OutboxEntry> answers = new HashMap<>();
    for (Delivery delivery : divergence.falseDeliveries()) {
      addAnswers(divergence, delivery, answers);
    }
    if (answers.isEmpty()) {
      return new ProvokedRefunds(List.of(), List.of());
    }
    DeployedChain source = divergence.source();
    long received = source.acceptedFrom(divergence.destination());
    Set<Long> answered =
        answers.values().stream().map(ProvokedRefunds::answeredIndex).collect(Collectors.toSet());
    boolean hasCauses = source.version().has(CLAIMS);
    DelayedPayouts.Filter isProvoked =
        event ->
            answered.contains(event.index.longValue())
                && (!hasCauses
                    || answers.containsKey(Hash32.of(callView(source.bridge().causeOf(event.id)))));
    List<Payout> waiting =
        new DelayedPayouts(source)
                .waiting(divergence.destination().id(), source.file().deploymentBlock(), isProvoked)
                .stream()
                .filter(payout ->
                    hasCauses
                        || answers.values().stream().anyMatch(answer -> refunds(answer, payout)))
                .toList();
    List<Long> inFlight =
        answers.values().stream()
            .map(OutboxEntry::index)
            .filter(index -> index > received)
            .sorted()
            .toList();
    return new ProvokedRefunds(inFlight, waiting);
  }

  /**
   * Returns whether a payout has the index, amount and recipient of a response's refund. Version 1
   * contracts need this comparison, because they do not record which entry caused a payout.
   */
  private static boolean refunds(OutboxEntry answer, Payout payout) {
    return answeredIndex(answer) == payout.index()
        && TokenTransfer.read(new AnswerPayload(answer.payload()).echo())
            .filter(sent ->
                sent.amount().equals(payout.amount()) && sent.refundTo().equals(payout.recipient()))
            .isPresent();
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
            .map(DeliveryCalldata.Entry::index)
            .collect(Collectors.toSet());
    for (Sent sent : refunds) {
      if (forged.contains(answeredIndex(sent.entry())) && isRefundable(divergence, sent.entry())) {
        answers.put(sent.hash(), sent.entry());
      }
    }
  }

  private static boolean isRefundable(Divergence divergence, OutboxEntry entry) throws IOException {
    DeployedChain source = divergence.source();
    AnswerPayload answer = new AnswerPayload(entry.payload());
    byte[] refund =
        TokenAccounts.refundId(answer.index(), PayloadHash.KECCAK.digest(answer.echo())).toBytes();
    return !source.version().has(RECORDED_TRANSFERS)
        || callView(source.bridge().isSent(divergence.destination().number(), refund));
  }

  private static long answeredIndex(OutboxEntry answer) {
    return new AnswerPayload(answer.payload()).index();
  }
}
