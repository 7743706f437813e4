package dev.mallard.operations.flow.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.algorand.AlgorandFamily;
import dev.mallard.operations.evm.EvmFamily;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.transfer.TokenList;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.BridgeDirectory.ChainAddress;
import dev.mallard.operations.family.model.guide.BridgeDirectory.Token;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenListing;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class TokenDirectoryTest {
  private static final ChainAddress HOME =
      new ChainAddress(new RsmId(1), ShortAddresses.ofApplication(77));
  private static final ChainAddress OTHER =
      new ChainAddress(new RsmId(2), BridgeAddress.fromHex("0x" + "aa".repeat(20)));
  private static final List<BridgeDirectory.Asset> ASSETS =
      List.of(new BridgeDirectory.Asset(HOME.chain(), "77", 6));

  private final Deployment wrapped =
      chain(new EvmFamily(), OTHER, new TokenMetadata("Wrapped", "W", OptionalInt.of(6)));

  @Test
  void theOriginsMetadataTakesPrecedence() {
    Deployment original =
        chain(new AlgorandFamily(), HOME, new TokenMetadata("Asset", "A", OptionalInt.of(6)));
    List<Token> expected = List.of(new Token("A", "Asset", 6, HOME, List.of(OTHER), ASSETS));

    assertEquals(expected, TokenDirectory.read(List.of(wrapped, original)).tokens());
    assertEquals(expected, TokenDirectory.read(List.of(original, wrapped)).tokens());
  }

  @Test
  void aDestroyedAssetHasItsWrappedTokensMetadata() {
    Deployment destroyed = chain(new AlgorandFamily(), HOME, TokenMetadata.UNKNOWN);

    assertEquals(
        List.of(new Token("W", "Wrapped", 6, HOME, List.of(OTHER), ASSETS)),
        TokenDirectory.read(List.of(destroyed, wrapped)).tokens());
  }

  private static Deployment chain(Family family, ChainAddress place, TokenMetadata metadata) {
    BridgeAddress any = OTHER.address();
    ChainFile file =
        new ChainFile(
            place.chain(), URI.create("http://unused.invalid"), any, any, any, any, 1, List.of());
    LocalToken token =
        new LocalToken(new TokenId(HOME.chain(), HOME.address()), place.address(), metadata, 0);
    return FakePorts.of(
        Deployment.class,
        () -> {},
        new Listed(file, new TokenListing(TokenList.describe(file), List.of(token), true)),
        family);
  }

  /** A chain with one token. */
  public record Listed(ChainFile file, TokenListing listTokens) {
    public TokenListing listForms(Map<TokenId, TokenMetadata> wanted) {
      return listTokens;
    }
  }
}
