package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.BridgeAbi.INBOX;
import static dev.mallard.chain.evm.BridgeAbi.OUTBOX;
import static dev.mallard.chain.evm.BridgeAbi.id;
import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads what contracts version 2 record about a connection. Thread-safe. */
final class ConnectionReader {
  private final RpcPool pool;
  private final BridgeAddress outbox;
  private final BridgeAddress inbox;
  private volatile @Nullable ContractsVersion version;

  ConnectionReader(RpcPool pool, BridgeAddress outbox, BridgeAddress inbox) {
    this.pool = pool;
    this.outbox = outbox;
    this.inbox = inbox;
  }

  /** [CERT-1] at a finalized block; unavailable until the stream is connected, which fixes it. */
  Optional<NamedOutboxes> namedOutboxes(StreamId outgoing, BlockRef finalized)
      throws ChainUnavailableException {
    if (!version().has(OPENING)) {
      return Optional.empty();
    }
    BundleLimits _ = BundleLimitsReader.read(pool, outbox, outgoing, finalized); // or it throws
    RpcCall call = RpcCall.view(outbox, OUTBOX.outboxAt(id(outgoing.destination())), finalized);
    BridgeAddress remote =
        pool.confirmedView(
            "the signing domain of stream " + outgoing, call, words -> words.address(0));
    return remote.equals(BridgeAddress.ZERO)
        ? Optional.empty()
        : Optional.of(new NamedOutboxes(outbox, remote));
  }

  /** As ChainConnector.recovery ([EPOCH-9]). */
  InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    if (!version().has(REWIND)) {
      return InboxRecovery.NONE;
    }
    RpcCall call = RpcCall.view(inbox, INBOX.recoveryOf(id(incoming.source())), at);
    return pool.confirmedView(
        "the validator set replacements of stream " + incoming,
        call,
        fields -> {
          long unfinished = fields.bool(0) ? 1 : 0;
          return new InboxRecovery(
              fields.number(4) - unfinished, fields.number(1), fields.number(3));
        });
  }

  private ContractsVersion version() throws ChainUnavailableException {
    ContractsVersion known = version;
    if (known == null) {
      known = pool.confirmed("the contracts' version", this::readVersion);
      version = known;
    }
    return known;
  }

  /** An endpoint that has not reached the deployment must not make it look like version 1. */
  private ContractsVersion readVersion(RpcEndpoint endpoint) throws EndpointFaultException {
    return ContractsVersion.read(
        call -> {
          RpcAnswer answer = endpoint.ask(call);
          if (answer.object("the Outbox").asData().length == 0) {
            throw new EndpointFaultException("no contract at " + outbox);
          }
          return answer;
        },
        outbox);
  }
}
