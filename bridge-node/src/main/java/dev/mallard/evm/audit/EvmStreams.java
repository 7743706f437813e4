package dev.mallard.evm.audit;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.recovery.DeliveryCalldata;
import dev.mallard.family.audit.StreamFault;
import dev.mallard.family.audit.StreamState;
import dev.mallard.family.audit.StreamState.Certified;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.model.StreamPosition;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.Transaction;
import org.web3j.utils.Numeric;

/** An EVM chain's ends of two streams, at a pinned block. */
record EvmStreams(
    PinnedChain pinned, StreamId outgoing, StreamPosition sent, StreamPosition accepted)
    implements StreamState {
  static EvmStreams read(PinnedChain pinned, RsmId remote) throws IOException {
    EvmDeployment view = new EvmDeployment(pinned);
    return new EvmStreams(
        pinned,
        new StreamId(pinned.id(), remote),
        view.outbox().stream(remote),
        view.inbox().stream(remote).accepted());
  }

  /** The Inbox executes an entry when it accepts it. */
  @Override
  public List<Long> pending() {
    return List.of();
  }

  /**
   * An RPC that lacks these logs may also lack those that list the tokens, so this fails instead of
   * reporting a gap.
   */
  @Override
  public Optional<String> readSent(Predicate<OutboxEntry> reader) throws IOException {
    AtomicLong missing = new AtomicLong(sent.count().longValueExact());
    Optional<SentSearch.Sent> last =
        new SentSearch(pinned, remote())
            .newest(logged -> {
              long index = logged.entry().index();
              return missing.compareAndSet(index, index - 1) && reader.test(logged.entry());
            });
    if (last.isEmpty()) {
      throw CertifiedBlock.missing(
          pinned, "entry " + missing + ": use one that keeps all logs, and check deployment-block");
    }
    return Optional.empty();
  }

  @Override
  public Lookup<StreamFault> findReorg(StreamState destination) throws IOException {
    long count = destination.accepted().count().longValueExact();
    Lookup<Certified> last = destination.lastCertificate();
    if (last instanceof Lookup.Unavailable<Certified>(String why)) {
      return new Lookup.Unavailable<>(why);
    }
    Optional<StreamFault> fault =
        last instanceof Lookup.Found<Certified>(Certified certified)
            ? new CertifiedBlock(pinned, remote()).fault(count, certified)
            : Optional.empty();
    return fault.isPresent() ? new Lookup.Found<>(fault.get()) : new Lookup.NotYet<>();
  }

  @Override
  public Lookup<Certified> lastCertificate() throws IOException {
    if (accepted.count().signum() == 0) {
      return new Lookup.NotYet<>();
    }
    Log delivery = lastDelivery();
    // They differ if a rewind has undone the last delivery ([EPOCH-9]).
    return Hash32.of(Inbox.getDeliveredEventFromLog(delivery).acc).equals(accepted.acc())
        ? new Lookup.Found<>(certificateOf(delivery))
        : new Lookup.NotYet<>();
  }

  private Log lastDelivery() throws IOException {
    return pinned
        .events(pinned.inbox(), Inbox.DELIVERED_EVENT, remote())
        .newest(log -> log.getBlockNumber().longValueExact() <= pinned.block())
        .orElseThrow(() -> CertifiedBlock.missing(pinned, "the log of the last delivery"));
  }

  /**
   * Reads a delivery's certificate from its transaction's call data, because the Inbox neither
   * stores nor logs the header hash.
   */
  private Certified certificateOf(Log delivery) throws IOException {
    String hash = delivery.getTransactionHash();
    Transaction transaction =
        pinned.chain().web3j().ethGetTransactionByHash(hash).send().getResult();
    if (transaction == null
        || transaction.getInput() == null
        || !pinned.file().inbox().toHex().equalsIgnoreCase(transaction.getTo())) {
      throw CertifiedBlock.missing(pinned, "a direct call of the Inbox for delivery " + hash);
    }
    DeliveryCalldata call =
        new DeliveryCalldata(Numeric.hexStringToByteArray(transaction.getInput()));
    return new Certified(
        call.epoch().longValue(),
        Inbox.getDeliveredEventFromLog(delivery).sequence.longValue(),
        Hash32.of(call.header()));
  }

  private BigInteger remote() {
    return BigInteger.valueOf(outgoing.destination().value());
  }
}
