package dev.mallard.operations.evm.gateway;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.internal.contracts.GatewayReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.Gateway;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Lists, pays for and retries the messages that wait in a gateway for their fee or for a retry.
 * Their content is read from the gateway's logs.
 */
public final class GatewayMessages {
  /**
   * The maximum number of messages in a list of unpaid messages, and in a list of failed messages.
   */
  public static final int LISTED_MAX = 50;

  private static final int ADDRESSES_BYTES = 2 * BridgeAddress.ADDRESS_BYTES;
  private static final ContractErrors ERRORS = new ContractErrors();

  private final GatewayContract gateway;
  private final GatewayReader reader;
  private final DeployedChain deployment;

  /** The sending and the receiving application of a message. */
  public record Parties(BridgeAddress sender, BridgeAddress recipient) {
    static Parties of(Bytes bytes) {
      byte[] envelope = bytes.toArrayUnsafe();
      return new Parties(
          BridgeAddress.of(envelope, 0), BridgeAddress.of(envelope, BridgeAddress.ADDRESS_BYTES));
    }

    boolean involves(Optional<BridgeAddress> app) {
      return app.isEmpty() || app.get().equals(sender) || app.get().equals(recipient);
    }

    @Override
    public String toString() {
      return "from " + Eip55.checksummed(sender) + " to " + Eip55.checksummed(recipient);
    }
  }

  /** A message that waits on its source chain for its fee. */
  public record Unpaid(Hash32 sendId, RsmId destination, Parties parties, String transaction) {}

  /**
   * A failed message that the destination's gateway stores for a retry.
   *
   * @param reason why its first execution failed
   * @param isVoid whether the Inbox was rewound to before its entry, so that it cannot run
   */
  public record Failed(MessageId id, Parties parties, String reason, boolean isVoid) {}

  public GatewayMessages(GatewayContract gateway) {
    this.gateway = gateway;
    this.reader = new GatewayReader(gateway.address());
    this.deployment = gateway.side();
  }

  /**
   * Returns up to {@link #LISTED_MAX} unpaid messages of the last {@code blocks} blocks, newest
   * first.
   *
   * @param app if present, only messages from or to this contract are returned
   */
  public List<Unpaid> unpaid(long blocks, Optional<BridgeAddress> app) throws IOException {
    return newest(
        recent(Gateway.PAYMENTDUE_EVENT, blocks),
        LISTED_MAX,
        log -> {
          var due = GatewayReader.PAYMENT_DUE.decode(log);
          Parties parties = Parties.of(due.envelope());
          return parties.involves(app)
                  && isSupportedChainId(due.destination())
                  && gateway.readNewest(reader.isUnpaid(due.sendId()))
              ? Optional.of(
                  new Unpaid(
                      due.sendId(), chainOf(due.destination()), parties, log.getTransactionHash()))
              : Optional.empty();
        });
  }

  /**
   * Returns up to {@link #LISTED_MAX} messages that failed in the last {@code blocks} blocks and
   * that the gateway still stores, newest first.
   *
   * @param app if present, only messages from or to this contract are returned
   */
  public List<Failed> failed(long blocks, Optional<BridgeAddress> app) throws IOException {
    return newest(
        recent(Gateway.MESSAGEFAILED_EVENT, blocks),
        LISTED_MAX,
        log -> {
          var failure = GatewayReader.MESSAGE_FAILED.decode(log);
          Parties parties = Parties.of(failure.envelope());
          if (!parties.involves(app)
              || !isSupportedChainId(failure.source())
              || !isStored(failure)) {
            return Optional.empty();
          }
          StreamId stream = new StreamId(chainOf(failure.source()), gateway.chain());
          MessageId id = new MessageId(stream, failure.index().longValueExact());
          return Optional.of(
              new Failed(id, parties, ERRORS.explain(failure.reason().toArray()), isVoid(failure)));
        });
  }

  /**
   * Returns a plan that pays the fees of unpaid messages.
   *
   * @param id one message's ERC-7786 send ID, or the hash of a transaction that sent any number of
   *     messages
   * @param sent receives each message's ID once the message has been dispatched
   * @return a plan without steps if none of the messages is unpaid in this gateway
   */
  public Plan planPayment(Wallet payer, Hash32 id, Consumer<MessageId> sent) throws IOException {
    List<Step> steps = new ArrayList<>();
    BigInteger total = BigInteger.ZERO;
    for (Log log : dueLogs(id)) {
      var due = GatewayReader.PAYMENT_DUE.decode(log);
      if (!gateway.readNewest(reader.isUnpaid(due.sendId()))) {
        continue;
      }
      int bytes = due.envelope().size() - ADDRESSES_BYTES;
      BigInteger fee = gateway.readNewest(reader.quote(due.destination(), due.gas(), bytes));
      var call =
          EncodedCall.toGateway(
              gateway.address(),
              contract ->
                  contract.pay(
                      due.sendId().toBytes(),
                      due.destination(),
                      due.gas(),
                      due.envelope().toArray(),
                      fee));
      total = total.add(fee);
      Work payment = payer.transaction(call, fee).then(receipt -> sent.accept(idIn(receipt)));
      steps.add(
          new Step(
              "pay "
                  + payer.chain().currency().exact(fee)
                  + " for the message "
                  + Parties.of(due.envelope())
                  + " on "
                  + chainLabel(due.destination()),
              payment));
    }
    return new Plan(payer, total, steps);
  }

  /**
   * Returns a plan that executes a failed message again.
   *
   * @throws IOException if the gateway does not store the message, or the message is void or would
   *     fail again
   */
  public Plan planRetry(Wallet payer, MessageId id) throws IOException {
    List<GatewayReader.Failure> stored = stored(id);
    if (stored.isEmpty()) {
      throw new IOException(
          "the gateway of "
              + chainLabel(gateway.chain())
              + " has no message "
              + id
              + " to retry: it has run, has not arrived, is void, or is not a gateway message; see"
              + " `mallard gateway status`");
    }
    var failure = stored.getFirst();
    var call =
        EncodedCall.toGateway(
            gateway.address(),
            contract ->
                contract.retry(
                    failure.source(),
                    failure.index(),
                    failure.entryHash().toBytes(),
                    failure.envelope().toArray()));
    Optional<String> refusal = payer.revertReason(call);
    if (refusal.isPresent()) {
      throw new IOException(
          "message " + id + " stays stored, because it would fail again: " + refusal.get());
    }
    String description = "retry message " + id + ", " + Parties.of(failure.envelope());
    return payer.plan(List.of(new Step(description, payer.transaction(call))));
  }

  /**
   * Returns the failure event of a message that can be retried, as a list of at most one element.
   * After a rewind, a forged and a genuine entry can have the same message ID, so the failures of
   * void entries are skipped.
   */
  private List<GatewayReader.Failure> stored(MessageId id) throws IOException {
    BigInteger source = BigInteger.valueOf(id.stream().source().value());
    BigInteger index = BigInteger.valueOf(id.index());
    return newest(
        deployment
            .events(gateway.address(), Gateway.MESSAGEFAILED_EVENT, source, index)
            .since(deployment.file().deploymentBlock()),
        1,
        log -> {
          var failure = GatewayReader.MESSAGE_FAILED.decode(log);
          return isStored(failure) && !isVoid(failure) ? Optional.of(failure) : Optional.empty();
        });
  }

  private List<Log> dueLogs(Hash32 id) throws IOException {
    if (gateway.readNewest(reader.isUnpaid(id))) {
      return List.of(
          deployment
              .events(gateway.address(), Gateway.PAYMENTDUE_EVENT, new BigInteger(1, id.toBytes()))
              .newest()
              .orElseThrow(() ->
                  new IOException(
                      deployment.rpcLabel()
                          + " lacks the log of "
                          + id.toHex()
                          + ": use one that keeps all logs")));
    }
    return deployment
        .chain()
        .receipt(id.toHex())
        .map(
            receipt -> EventLogs.of(receipt.getLogs(), gateway.address(), Gateway.PAYMENTDUE_EVENT))
        .orElse(List.of());
  }

  private MessageId idIn(TransactionReceipt payment) {
    var dispatched =
        GatewayReader.MESSAGE_DISPATCHED.decode(
            EventLogs.of(payment.getLogs(), gateway.address(), Gateway.MESSAGEDISPATCHED_EVENT)
                .getFirst());
    return new MessageId(
        new StreamId(gateway.chain(), chainOf(dispatched.destination())), dispatched.index());
  }

  /**
   * Returns whether the gateway still stores a failed message. Returns false if the gateway has
   * since been linked with a remote gateway other than the one that sent the message, because the
   * message can then never be executed.
   */
  private boolean isStored(GatewayReader.Failure failure) throws IOException {
    BridgeAddress sender = failure.gateway();
    return gateway.linked(chainOf(failure.source())).orElse(sender).equals(sender)
        && gateway.readNewest(reader.isFailed(failure.receiveId()));
  }

  private boolean isVoid(GatewayReader.Failure failure) throws IOException {
    return !failure.entryHash().equals(Hash32.ZERO)
        && deployment.read(deployment.inboxReader().isVoid(failure.source(), failure.entryHash()));
  }

  /**
   * Applies the reader to the logs, newest first, and returns up to {@code count} results. The
   * reader returns empty for a log that it skips.
   */
  private static <T> List<T> newest(EventQuery logs, int count, IoFunction<Log, Optional<T>> reader)
      throws IOException {
    List<T> found = new ArrayList<>();
    Optional<Log> _ =
        logs.readBackUntil(log -> {
          reader.apply(log).ifPresent(found::add);
          return found.size() == count;
        });
    return found;
  }

  private EventQuery recent(Event event, long blocks) throws IOException {
    long first = deployment.chain().latestBlock() - blocks + 1;
    return deployment
        .events(gateway.address(), event)
        .since(Math.max(deployment.file().deploymentBlock(), first));
  }

  /**
   * Returns whether the number is a chain ID that bridge nodes support, which is a positive {@code
   * long}. The contracts accept any {@code uint64}.
   */
  private static boolean isSupportedChainId(BigInteger id) {
    return id.longValue() > 0;
  }

  private static RsmId chainOf(BigInteger id) {
    return new RsmId(id.longValue());
  }

  /** Opens the messages of the gateway that a chain's file names. */
  public static GatewayMessages open(DeployedChain chain) throws IOException {
    return new GatewayMessages(GatewayContract.open(chain));
  }
}
