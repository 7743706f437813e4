package dev.mallard.chain.cometbft;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.RsmId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tuweni.bytes.Bytes;

/**
 * Broadcasts delivery transactions to the RPC endpoints. Their responses are untrusted: only the
 * proven state shows that a delivery has executed, or can no longer execute.
 */
final class AbciSubmitter implements DeliverySubmitter {
  private static final Bytes PREFIX =
      Bytes.wrap("Mallard transaction\n".getBytes(StandardCharsets.US_ASCII));

  /** The number of blocks after which an unexecuted transaction expires. */
  private static final int EXPIRY_BLOCKS = 30;

  private static final int ATTEMPTS_KEPT_MAX = 256;
  private static final int CODE_ACCEPTED = 0;
  private static final int CODE_DELIVERED = 2;

  private final RsmId source;
  private final ProvenChain chain;
  private final CometNodes nodes;
  private final AbciAccount account;
  private final AtomicLong submissions = new AtomicLong();

  /**
   * The recently submitted deliveries, keyed by the sequential number that {@code Submission.Sent}
   * reports as its nonce.
   */
  private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();

  private record Attempt(long lastIndex, long untilBlock) {}

  AbciSubmitter(RsmId source, ProvenChain chain, CometNodes nodes, AbciAccount account) {
    this.source = source;
    this.chain = chain;
    this.nodes = nodes;
    this.account = account;
  }

  /** This submitter has no lock, and no state but the pending transactions. */
  @Override
  public Optional<DeliverySubmitter> successor() {
    return Optional.of(this);
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    ProvenChain.Tip tip = chain.advance();
    if (acceptedCount(tip) >= delivery.lastIndex()) {
      return new Submission.AlreadyDelivered();
    }
    long number = submissions.incrementAndGet();
    Attempt attempt = new Attempt(delivery.lastIndex(), tip.height() + EXPIRY_BLOCKS);
    attempts.put(number, attempt);
    attempts.remove(number - ATTEMPTS_KEPT_MAX);
    Bytes body = AbciJson.transaction(delivery, attempt.untilBlock(), number);
    Bytes signed =
        Bytes.concatenate(account.sign(Bytes.concatenate(PREFIX, body).toArrayUnsafe()), body);
    List<CometResponseParser.Admission> responses = nodes.all(rpc -> rpc.broadcast(signed));
    if (responses.stream().anyMatch(response -> response.code() == CODE_ACCEPTED)) {
      Bytes senderAndBody = Bytes.concatenate(Bytes.wrap(account.address().toBytes()), body);
      return new Submission.Sent(KeccakAccumulator.keccak(senderAndBody.toArrayUnsafe()), number);
    }
    return responses.stream()
        .filter(reply -> reply.code() != CODE_DELIVERED)
        .findFirst()
        .<Submission>map(answer -> new Submission.Refused(answer.log()))
        .orElseGet(() ->
            new Submission.NotYet(
                "the RPC endpoints report another delivery of these entries as pending"));
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    ProvenChain.Tip tip = chain.advance();
    Optional<BlockHead> executedIn =
        tip.state().find("tx/" + sent.transaction().toHex()).map(AbciJson::head);
    if (executedIn.isPresent()) {
      return new SubmissionStatus.Mined(sent.transaction(), executedIn.get().ref(), true, 0);
    }
    Attempt attempt = attempts.get(sent.nonce());
    if (attempt != null && acceptedCount(tip) >= attempt.lastIndex()) {
      // Another delivery came first. A failed transaction leaves no record in the state, so the
      // newest proven block is reported as its block.
      return new SubmissionStatus.Mined(sent.transaction(), tip.head().ref(), false, 0);
    }
    return attempt == null || tip.height() >= attempt.untilBlock()
        ? new SubmissionStatus.Dropped()
        : new SubmissionStatus.Pending(sent);
  }

  private long acceptedCount(ProvenChain.Tip tip) throws ChainUnavailableException {
    return AbciJson.number(tip.state().link(source), "accepted");
  }
}
