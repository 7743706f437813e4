package dev.mallard.operations.evm.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.admin.EvmPauseSwitch;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.recovery.RefundRules;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.claim.ClaimStreams;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.Retry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Retries the entries that an Inbox stores, or <i>keeps</i>, after their execution has failed.
 * These are messages whose sender asked for a retry to be possible, and responses that the sending
 * contract failed to handle.
 */
public record KeptEntries(WritableChain deployment) {

  /**
   * Returns the retry of an incoming message, or of the response to an outgoing message. Returns
   * empty if the Inbox stores no such entry for a retry.
   */
  public Optional<Retry> find(MessageId id, EntryLog incoming) throws IOException {
    if (!id.stream().destination().equals(deployment.id())) {
      return response(keptResponses(id, incoming));
    }
    LoggedEntry message = incoming.at(id.index());
    if (!isKept(message)) {
      return Optional.empty();
    }
    // The entry may be a response that refunds a transfer. It then gets the same checks as if the
    // user had given the transfer's ID.
    Optional<AnswerPayload> refund =
        message.answer().filter(answer -> answer.sender().equals(deployment.file().bridge()));
    Optional<Retry> retry = Optional.empty();
    if (refund.isPresent()) {
      MessageId transfer = new MessageId(id.stream().reverse(), refund.get().index());
      Optional<OutboxEntry> sent = findSent(transfer).map(SentSearch.Sent::entry);
      retry = response(new KeptResponses(transfer, sent, List.of(message), List.of()));
    }
    return retry.isPresent() ? retry : Optional.of(retry("message " + id, message));
  }

  /**
   * Returns the retry of the stored response to the genuine message. Without such a response,
   * returns the retry of the oldest stored response for which the TokenBridge would pay a refund.
   */
  private Optional<Retry> response(KeptResponses responses) throws IOException {
    MessageId id = responses.id();
    Optional<LoggedEntry> genuine = responses.genuine(deployment.file().bridge());
    if (genuine.isPresent()) {
      return Optional.of(retryResponse(id, genuine.get()));
    }
    RefundRules rules = new RefundRules(deployment, id.stream().destination());
    for (LoggedEntry kept : responses.addressedTo(deployment.file().bridge())) {
      AnswerPayload answer = kept.answer().orElseThrow();
      if (rules.tokens(answer).isPresent() && rules.accepts(answer)) {
        return Optional.of(
            rules.checksTransfers() ? retryResponse(id, kept) : forgedRefund(responses, kept));
      }
    }
    return Optional.empty();
  }

  private Retry retryResponse(MessageId id, LoggedEntry kept) throws IOException {
    return retry(Retry.responseName(id, kept.id()), kept);
  }

  /**
   * Returns the retry of the refund for a forged copy of a transfer. An administrator retries it
   * while payouts are paused, so that the refund is delayed and can be cancelled. Without such a
   * pause, the retry carries a warning.
   */
  private Retry forgedRefund(KeptResponses responses, LoggedEntry kept) throws IOException {
    MessageId id = responses.id();
    if (responses.message().isEmpty()) {
      throw new IOException(
          (deployment.rpcLabel() + " lacks the log of " + id)
              + ", which shows whether its refund is forged: use an archive RPC");
    }
    Retry retry = retry("the refund of a forged copy of " + id, kept);
    Instant now = ChainTime.instant(ChainTime.now(deployment.chain()));
    var pause =
        new EvmPauseSwitch(deployment, Part.TOKEN_BRIDGE, number(id.stream().destination()))
            .readAt(now);
    if (pause.holdsRefunds(now)) {
      return retry;
    }
    String warning =
        "it would pay the forgers. "
            + (pause.pausedUntil().isPresent() ? "Prolong the pause" : "Pause payouts")
            + ", retry, and then cancel the delayed refund"
            + retry.obstacle().map(obstacle -> ". It would also fail now: " + obstacle).orElse("");
    return new Retry(retry.name(), Optional.of(warning), retry.plan());
  }

  private Optional<SentSearch.Sent> findSent(MessageId id) throws IOException {
    return new SentSearch(deployment, number(id.stream().destination())).at(id.index());
  }

  /**
   * Returns the refunds that failed, and whose response the Inbox stores for a retry. They are
   * those of the transfer {@code only} or, without it, all that go to the wallet's own account.
   */
  public List<Claimable> refunds(ClaimStreams streams, Optional<TransferEntry> only) {
    List<Claimable> found = new ArrayList<>();
    List<IOException> failures = new ArrayList<>();
    RefundGas gas = only.isPresent() ? RefundGas.UNLIMITED : RefundGas.LIMITED;
    try {
      for (long index : unhandled(streams.remote(), only)) {
        LoggedEntry sent = streams.outgoing().at(index);
        Optional<BridgeAddress> owner =
            TransferEntry.in(sent, deployment.file().bridge()).map(TransferEntry::refundTo);
        if (owner.isPresent() && (only.isPresent() || isOwn(owner.get()))) {
          try {
            refund(sent, streams.incoming(), gas).ifPresent(found::add);
          } catch (IOException unreadable) {
            // One unreadable response must not hide the later refunds.
            failures.add(unreadable);
          }
        }
      }
    } catch (IOException unreadable) {
      failures.add(unreadable);
    }
    if (!failures.isEmpty()) {
      found.add(
          new Claimable.Unknown(
              "not all kept refunds on "
                  + deployment.file().label()
                  + " were checked: "
                  + failures.getFirst().getMessage()));
    }
    return found;
  }

  /**
   * Returns the indexes of the sent messages whose sender failed to handle a response. With {@code
   * only}, returns that transfer's index unchecked, if it went to {@code remote}.
   */
  private Set<Long> unhandled(RsmId remote, Optional<TransferEntry> only) throws IOException {
    if (only.isPresent()) {
      MessageId id = only.get().id();
      return id.stream().destination().equals(remote) ? Set.of(id.index()) : Set.of();
    }
    long sent = new SentSearch(deployment, number(remote)).count();
    EventQuery answers =
        deployment.events(deployment.file().inbox(), Inbox.ANSWERRECEIVED_EVENT, number(remote));
    return new TreeSet<>(failedResponses(answers).values()).subSet(1L, sent + 1);
  }

  /**
   * Maps the incoming index of each failed response that was not retried to its message's index,
   * oldest first. Each response is tracked separately: a message can have several, and the genuine
   * response may have failed although a forged one was handled.
   */
  private Map<Long, Long> failedResponses(EventQuery answers) throws IOException {
    Map<Long, Long> failed = new TreeMap<>();
    answers.forEach(
        deployment.chain().latestBlock(),
        log -> {
          var answer = InboxReader.ANSWER_RECEIVED.decode(log);
          if (answer.handled()) {
            failed.remove(answer.entry());
          } else {
            failed.put(answer.entry(), answer.index());
          }
        });
    return failed;
  }

  private Optional<Claimable> refund(LoggedEntry transfer, EntryLog incoming, RefundGas gas)
      throws IOException {
    MessageId id = transfer.id();
    KeptResponses responses = keptResponses(id, incoming);
    Optional<LoggedEntry> kept = responses.echoing(transfer.entry());
    if (kept.isEmpty()) {
      return unsentResponse(responses);
    }
    if (deployment.wallet().isReadOnly()) {
      return Optional.of(Claimable.Blocked.byKey(id, deployment.file().label()));
    }

    List<String> next = new ArrayList<>();
    Retry retry =
        retry(
            Retry.responseName(id, kept.get().id()),
            kept.get(),
            gas,
            id,
            receipt -> next.addAll(Claim.describeRefund(deployment.file(), id, receipt)));
    return Optional.of(
        retry.obstacle().isPresent()
            ? new Claimable.Blocked(
                "The refund of " + id + " cannot be paid yet: " + retry.obstacle().get() + ".")
            : new Claimable.Due(retry.plan(), () -> next));
  }

  private KeptResponses keptResponses(MessageId id, EntryLog incoming) throws IOException {
    BigInteger remote = number(id.stream().destination());
    EventQuery answers =
        deployment.events(
            deployment.file().inbox(),
            Inbox.ANSWERRECEIVED_EVENT,
            remote,
            BigInteger.valueOf(id.index()));
    // The Inbox stores no response that arrives before its message was sent, so the search starts
    // at the block that sent the message.
    Optional<SentSearch.Sent> sent = findSent(id);
    long sentIn = sent.map(SentSearch.Sent::block).orElse(answers.fromBlock());
    List<LoggedEntry> kept = new ArrayList<>();
    List<MessageId> unsent = new ArrayList<>();
    for (long entry : failedResponses(answers.since(sentIn)).keySet()) {
      MessageId back = new MessageId(id.stream().reverse(), entry);
      try {
        Optional<LoggedEntry> response = incoming.find(entry);
        if (response.isEmpty()) {
          unsent.add(back);
        } else if (isKept(response.get())) {
          kept.add(response.get());
        }
      } catch (IOException e) {
        throw new IOException(
            Retry.responseName(id, back) + " cannot be read: " + e.getMessage(), e);
      }
    }
    return new KeptResponses(id, sent.map(SentSearch.Sent::entry), kept, unsent);
  }

  /**
   * Reports a response that the Inbox has accepted, and that the other chain's RPC does not know.
   */
  private Optional<Claimable> unsentResponse(KeptResponses responses) throws IOException {
    if (responses.unsent().isEmpty()) {
      return Optional.empty();
    }
    MessageId first = responses.unsent().getFirst();
    RsmId remote = first.stream().source();
    // An index beyond the Inbox's count means that the Inbox was rewound, which removed the entry.
    if (first.index() > deployment.inboxStream(remote).accepted().count()) {
      return Optional.empty();
    }
    return Optional.of(
        new Claimable.Blocked(
            ("The RPC of " + chainLabel(remote) + " does not know ")
                + Retry.responseName(responses.id(), first)
                + ": it is forged, or that chain's RPC is behind."));
  }

  /** Plans the retry of an entry that the user has named. */
  private Retry retry(String name, LoggedEntry kept) throws IOException {
    return retry(name, kept, RefundGas.UNLIMITED, kept.id(), _ -> {});
  }

  /**
   * Plans the retry of an entry.
   *
   * @param named the ID that the user can pass to {@code mallard claim} to retry without a bound on
   *     the gas
   */
  private Retry retry(
      String name,
      LoggedEntry kept,
      RefundGas gas,
      MessageId named,
      Work.Handler<TransactionReceipt> onRetried)
      throws IOException {
    Wallet wallet = deployment.wallet();
    var call =
        deployment.inboxCall(
            inbox -> inbox.retry(number(kept.stream().source()), InboxCalls.entry(kept.entry())));
    Optional<String> obstacle = obstacle(kept, wallet, call);
    Work send = gas.transaction(wallet, call, named).then(onRetried);
    Step step = new Step("retry " + name, () -> !isKept(kept), send);
    return new Retry(name, obstacle, wallet.plan(List.of(step)));
  }

  private Optional<String> obstacle(LoggedEntry kept, Wallet wallet, EncodedCall call)
      throws IOException {
    if (wallet.isReadOnly()) {
      return Optional.of(ClaimText.missingAccount(deployment.file().label()));
    }
    BigInteger until = keptUntil(kept);
    if (until.compareTo(ChainTime.now(deployment.chain())) < 0) {
      return Optional.of("the Inbox kept it only until " + ChainTime.instant(until));
    }
    if (deployment.chain().hasCode(wallet.address())) {
      return Optional.of(
          "the Inbox accepts no retry from an account with code (a Safe, or EIP-7702): use another --key");
    }
    return wallet.revertReason(call);
  }

  private boolean isOwn(BridgeAddress owner) {
    Wallet wallet = deployment.wallet();
    return !wallet.isReadOnly() && owner.equals(BridgeAddress.fromHex(wallet.address()));
  }

  private boolean isKept(LoggedEntry entry) throws IOException {
    return keptUntil(entry).signum() > 0;
  }

  private BigInteger keptUntil(LoggedEntry entry) throws IOException {
    return deployment.keptUntil(entry.stream().source(), entry.entry());
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }
}
