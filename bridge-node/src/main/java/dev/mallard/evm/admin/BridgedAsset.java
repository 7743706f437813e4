package dev.mallard.evm.admin;

import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.connect.TokenLink;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A token on its origin chain, with the metadata that its wrapped tokens have or will have.
 *
 * @param address the token's address; zero for the native token
 * @param metadata the metadata, in which the decimals are always present
 */
public record BridgedAsset(WritableChain origin, BridgeAddress address, TokenMetadata metadata)
    implements TokenLink.Token {
  /**
   * Returns the tokens of {@code origin} that {@code mallard connect} registers: the native token
   * and those in the chain file. The result omits a token whose name, symbol or decimals can be
   * read neither from the token itself nor from its wrapped token on {@code other}. Such a token
   * must be registered with {@code mallard token add}.
   */
  public static List<BridgedAsset> listed(WritableChain origin, WritableChain other)
      throws IOException {
    List<BridgedAsset> assets = new ArrayList<>();
    assets.add(
        new BridgedAsset(origin, BridgeAddress.ZERO, NativeToken.orPlaceholder(origin.file())));
    for (BridgeAddress address : origin.file().tokens().stream().distinct().toList()) {
      TokenMetadata metadata = Erc20Metadata.read(origin, address);
      Optional<BridgeAddress> wrapped = other.wrapped(origin.number(), address);
      if (wrapped.isPresent() && !metadata.missing().isEmpty()) {
        metadata = metadata.or(Erc20Metadata.read(other, wrapped.get()));
      }
      if (metadata.missing().isEmpty()) {
        assets.add(new BridgedAsset(origin, address, metadata));
      }
    }
    return assets;
  }

  @Override
  public RsmId originId() {
    return origin.id();
  }

  @Override
  public String symbol() {
    return metadata.symbol();
  }

  @Override
  public int decimals() {
    return metadata.decimals().orElseThrow();
  }
}
