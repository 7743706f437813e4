package dev.mallard.testnet.scenarios.demo.forgery;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.model.TokenId;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Signs transfers that a local network's chain has never sent, with some of its validators' keys.
 */
public record ForgedDelivery(
    EvmDeployment source, EvmDeployment destination, List<BridgeKey> keys) {
  /**
   * The recipient of the forged transfers. It sends no transaction, so its balance equals the
   * bridge's loss.
   */
  public static final BridgeAddress THIEF =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000f0e0d");

  private static final long GAS_LIMIT = 600_000;

  /**
   * The source contract in whose name a transfer is forged, and its counterpart on the destination
   * chain.
   */
  record Sender(BridgeAddress address, BridgeAddress peer) {}

  /**
   * Returns the call data of a delivery to the Inbox with one forged transfer for each amount. The
   * transfers pay out the destination chain's native token.
   */
  public String callData(List<BigInteger> amounts) throws IOException {
    Sender bridges = new Sender(source.file().bridge(), destination.file().bridge());
    return callData(bridges, new TokenId(destination.id(), BridgeAddress.ZERO), amounts);
  }

  /**
   * Returns the call data of a delivery to the Inbox with one forged transfer of the given token
   * for each amount.
   */
  String callData(Sender sender, TokenId token, List<BigInteger> amounts) throws IOException {
    StreamId stream = new StreamId(source.id(), destination.id());
    BundleEnd last = destination.pin(source.id(), Snapshot.Scope.STREAMS).readAccepted();
    List<OutboxEntry> entries = new ArrayList<>();
    Hash32 acc = last.position().acc();
    for (BigInteger amount : amounts) {
      entries.add(payout(last.position().count() + entries.size() + 1, sender, token, amount));
      acc =
          KeccakAccumulator.extend(
              acc, new KeccakAccumulator().entryHash(stream, entries.getLast()));
    }
    TrustedSet set = destination.inbox().trustedSet(source.id()).orElseThrow();
    long sequence = last.sequence() + 1;
    Hash32 digest =
        Hash32.of(
            callView(
                destination
                    .chain()
                    .inbox()
                    .attestationDigest(
                        source.chain().number(),
                        set.epoch(),
                        BigInteger.valueOf(sequence),
                        BigInteger.valueOf(entries.getLast().index()),
                        acc.toBytes(),
                        Hash32.ZERO.toBytes())));
    BitSet signers = new BitSet();
    List<Bytes> signatures = new ArrayList<>();
    for (int index = 0; index < set.validators().members().size(); index++) {
      for (BridgeKey key : keys) {
        if (key.address().equals(set.validators().members().get(index).key())) {
          signers.set(index);
          signatures.add(key.sign(digest).compact());
        }
      }
    }
    return InboxCalls.deliver(
        new Delivery(
            stream,
            last.sequence(),
            last.position().acc(),
            entries,
            new Epoch(set.epoch().longValueExact()),
            sequence,
            Hash32.ZERO,
            Bytes.wrap(signers.toByteArray()),
            Bytes.concatenate(signatures)));
  }

  private static OutboxEntry payout(long index, Sender sender, TokenId token, BigInteger wei) {
    Bytes payload =
        Bytes.concatenate(
            Bytes.ofUnsignedLong(token.chain().value()),
            bytes(token.address()),
            Bytes32.leftPad(Bytes.wrap(wei.toByteArray())),
            bytes(THIEF),
            bytes(THIEF));
    return new OutboxEntry(
        index,
        bytes(sender.address()),
        bytes(sender.peer()),
        GAS_LIMIT,
        0,
        0,
        BigInteger.ZERO,
        payload);
  }

  private static Bytes bytes(BridgeAddress address) {
    return Bytes.wrap(address.toBytes());
  }
}
