package dev.mallard.node.monitors;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.node.ArrivalGasCheck;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.tuweni.bytes.Bytes;

/**
 * Finds the gas limit of the newest payout that a TokenBridge, token route or gas pool has sent, in
 * the bundles that a destination node retains.
 */
public record StoredArrivals(NodeView view) implements ArrivalGasCheck.Arrivals {
  // The payload sizes of a plain transfer and of a gas purchase. Other sizes belong to a transfer
  // with a call, or to a route's rejection of a transfer, which both get more gas.
  private static final int TRANSFER_BYTES = 100;
  private static final int PURCHASE_BYTES = 128;

  @Override
  public OptionalLong newestGas(Carrier carrier, BridgeAddress recipient) throws IOException {
    int payloadBytes = carrier.kind() == Carrier.Kind.GAS_POOL ? PURCHASE_BYTES : TRANSFER_BYTES;
    Bytes contract = Bytes.wrap(recipient.toBytes());
    MessageQuery newest =
        new MessageQuery(
            Optional.of(carrier.stream()),
            Optional.empty(),
            Optional.of(Bytes.wrap(carrier.address().toBytes())),
            Optional.of(found ->
                found.payloadBytes() == payloadBytes && found.recipient().equals(contract)),
            Optional.empty(),
            1);
    List<MessageRecord> found = view.messages().search(newest).messages();
    if (found.isEmpty()) {
      return OptionalLong.empty();
    }
    MessageRecord message = found.getFirst();
    return view.bundle(carrier.stream(), message.sequence()).stream()
        .flatMap(bundle -> entries(bundle).stream())
        .filter(entry -> entry.index() == message.index())
        .mapToLong(OutboxEntry::gasLimit)
        .findFirst();
  }

  private static List<OutboxEntry> entries(CertifiedBundle bundle) {
    return EntriesCodec.decode(
            bundle.body().encoded(), bundle.header().firstIndex(), bundle.header().entryCount())
        .orElse(List.of());
  }
}
