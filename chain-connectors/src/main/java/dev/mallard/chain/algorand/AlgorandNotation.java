package dev.mallard.chain.algorand;

import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.spi.Notation;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.tuweni.bytes.Bytes32;

/** Writes applications as decimal ids, and accounts and hashes in base32. */
public final class AlgorandNotation implements Notation {
  /**
   * Writes an application's address as its decimal id. An account's 20-byte address is written in
   * hex, because it is a hash from which the Algorand address cannot be recovered.
   */
  @Override
  public String address(BridgeAddress address) {
    OptionalLong id = ShortAddresses.applicationId(address);
    return id.isPresent() ? Long.toUnsignedString(id.getAsLong()) : address.toHex();
  }

  @Override
  public String account(BridgeAddress key) {
    return BridgeKeyAccount.address(key).toString();
  }

  @Override
  public String hash(Hash32 hash) {
    return new TransactionId(Bytes32.wrap(hash.toBytes())).toString();
  }

  @Override
  public Optional<String> contractForm() {
    return Optional.of("an application id");
  }

  @Override
  public Optional<BridgeAddress> parseContract(String text) {
    return text.matches("[1-9][0-9]{0,18}")
        ? parsed(() -> ShortAddresses.ofApplication(Long.parseLong(text)))
        : Optional.empty();
  }

  @Override
  public Optional<BridgeAddress> parseAddress(String text) {
    return parseContract(text)
        .or(() -> parsed(() -> ShortAddresses.ofAccount(Address.parse(text))));
  }

  @Override
  public Optional<Hash32> parseHash(String text) {
    return parsed(() -> Hash32.of(TransactionId.parse(text).bytes().toArray()));
  }

  private static <T> Optional<T> parsed(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
