package dev.mallard.operations.algorand.message;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.InboxCalls;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads deliveries from past blocks. A call of {@code accept} holds only the hashes of its entries.
 * The entries themselves are in the later calls that execute them or record them as failed
 * ([AVM-3]). Both kinds of call are always top-level transactions.
 */
public record AlgorandDeliveryLog(AlgorandChain chain, RsmId source) implements DeliveryLog {
  private static final int PAGE_BLOCKS = 4;

  /**
   * How many epochs before the current one are tried in the search for the epoch that a certificate
   * was signed in.
   */
  private static final int EPOCHS_MAX = 100_000;

  @Override
  public Page endingAt(long block) throws IOException {
    long deployed = chain.file().deploymentBlock();
    List<Logged> deliveries = new ArrayList<>();
    List<OutboxEntry> settled = new ArrayList<>();
    long round = block;
    try {
      for (; round >= deployed && round > block - PAGE_BLOCKS; round--) {
        Optional<Block> found = chain.block(round);
        if (found.isEmpty()) {
          if (round == block) {
            throw lacks(round);
          }
          break;
        }
        Page older = decode(found.get());
        deliveries.addAll(0, older.deliveries());
        settled.addAll(older.settled());
      }
    } catch (IllegalArgumentException malformed) {
      throw new IOException("block " + round + " has a malformed call of the Inbox", malformed);
    }
    return new Page(deliveries, settled, round < deployed ? -1 : round);
  }

  private Page decode(Block block) {
    List<Logged> deliveries = new ArrayList<>();
    List<OutboxEntry> entries = new ArrayList<>();
    for (int position = 0; position < block.transactions().size(); position++) {
      ExecutedTransaction call = block.transactions().get(position).transaction();
      for (AppEvent event : EventDecoder.events(chain.apps(), call)) {
        if (event instanceof AppEvent.Accepted accepted && accepted.source().equals(source)) {
          deliveries.add(
              new Logged(
                  accepted.firstIndex(),
                  accepted.count(),
                  accepted.sequence(),
                  accepted.acc(),
                  reference(block),
                  position));
        } else if (event instanceof AppEvent.Settled settled && settled.source().equals(source)) {
          shownEntry(call, settled.index()).ifPresent(entries::add);
        }
      }
    }
    return new Page(deliveries, entries, block.round() - 1);
  }

  /**
   * Returns the entry in the arguments of a call that executes it, or gives it up (records it as
   * failed). Returns empty if the call gave the entry up without supplying its payload ([AVM-4]).
   */
  private static Optional<OutboxEntry> shownEntry(ExecutedTransaction call, long index) {
    return InboxCalls.settled(call.arguments())
        .flatMap(shown -> shown.header().entry(index, shown.payload()));
  }

  @Override
  public Contents contents(Logged delivery) throws IOException {
    long round = delivery.block().number();
    Block block =
        chain
            .block(round)
            .filter(found -> reference(found).equals(delivery.block()))
            .orElseThrow(() -> lacks(round));
    try {
      return contents(delivery, block.transactions());
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw new IOException("block " + round + " has a malformed delivery", malformed);
    }
  }

  private Contents contents(Logged delivery, List<Block.Entry> calls) throws IOException {
    int position = (int) delivery.position();
    InboxCalls.Acceptance accept =
        InboxCalls.accepted(calls.get(position).transaction().arguments())
            .orElseThrow(
                () -> new IllegalArgumentException("another method has logged a delivery"));
    List<Hash32> hashes = accept.hashes(delivery.first(), delivery.last());
    Hash32 signed = InboxCalls.signedDigest(calls.get(position - 1).transaction().arguments());
    return new Contents(epoch(delivery, accept.bundleHeader(), signed), List.of(), hashes);
  }

  /**
   * Finds the epoch of a delivery's certificate. No argument names it, so this tries epochs until
   * one reproduces the signed digest in the CertificateVerifier's call ([AVM-2]).
   */
  private long epoch(Logged delivery, Hash32 header, Hash32 signed) throws IOException {
    long current = chain.reader().source(source).orElseThrow(this::notConnected).value().epoch();
    BridgeAddress outbox =
        chain.reader().stream(source).orElseThrow(this::notConnected).value().remoteOutbox();
    AttestationText text =
        new AttestationText(
            chain.id(),
            ShortAddresses.ofApplication(chain.apps().inbox().id()),
            Optional.of(outbox));
    StreamId stream = new StreamId(source, chain.id());
    for (long epoch = current; epoch > 0 && epoch >= current - EPOCHS_MAX; epoch--) {
      byte[] attested =
          text.of(
              stream,
              new Epoch(epoch),
              delivery.sequence(),
              delivery.last(),
              delivery.acc(),
              header);
      if (KeccakAccumulator.keccak(attested).equals(signed)) {
        return epoch;
      }
    }
    throw new IOException("no epoch matches the certificate of bundle " + delivery.sequence());
  }

  private static BlockRef reference(Block block) {
    return new BlockRef(block.round(), Hash32.of(block.hash().toArray()));
  }

  private IOException notConnected() {
    return new IOException(chain.file().label() + " is not connected to chain " + source);
  }

  private IOException lacks(long round) {
    return new ChainUnavailableException(
        FailureKind.HISTORY_LOST,
        "the algod of "
            + chain.file().label()
            + " lacks block "
            + round
            + ": use an archival algod");
  }
}
