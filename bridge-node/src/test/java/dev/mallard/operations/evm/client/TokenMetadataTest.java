package dev.mallard.operations.evm.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.evm.transfer.TokenList;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.guide.TokenDirectory;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

/** Tests how token names, amounts and explorer links are decoded and formatted. */
final class TokenMetadataTest {
  private static Bytes utf8(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Bytes word(long number) {
    return Bytes32.leftPad(Bytes.ofUnsignedLong(number));
  }

  private static Bytes string(String text) {
    return Bytes.concatenate(word(32), word(utf8(text).size()), utf8(text), Bytes32.ZERO);
  }

  private static String name(Bytes result) throws IOException {
    return TokenMetadata.fit(new Erc20Reader(BridgeAddress.ZERO).name().decode(result.toArray()));
  }

  @Test
  void aNameIsAStringOrABytes32() throws IOException {
    assertEquals("Tether USD", name(string("Tether USD")));
    assertEquals("MKR", name(Bytes32.rightPad(utf8("MKR"))));
    assertEquals("x".repeat(32), name(utf8("x".repeat(32))));
  }

  @Test
  void malformedOrBlankDataDecodesToAnEmptyName() throws IOException {
    Bytes huge = Bytes32.ZERO.not();
    for (Bytes returnData :
        List.of(
            Bytes.EMPTY,
            Bytes32.ZERO,
            utf8("MKR"),
            string(""),
            string(" \n"),
            Bytes.concatenate(word(32), word(0)),
            Bytes.concatenate(word(32), word(1)),
            Bytes.concatenate(word(64), word(1)),
            Bytes.concatenate(huge, word(1), word(1)),
            Bytes.concatenate(word(32), huge, word(1)))) {
      assertEquals("", name(returnData), returnData::toHexString);
    }
  }

  @Test
  void aNameIsTruncatedAndStrippedOfControlCharacters() throws IOException {
    assertEquals("X[31mY", name(string("X\u001b[31m\nY")));
    assertEquals("a" + "🦆".repeat(15), name(string("a" + "🦆".repeat(40))));
  }

  @Test
  void anAmountIsNotRounded() {
    TokenMetadata usdt = new TokenMetadata("Tether USD", "USDT", OptionalInt.of(6));
    assertEquals("100.000001 USDT", usdt.format(BigInteger.valueOf(100_000_001)));
    assertEquals("100 USDT", usdt.format(BigInteger.valueOf(100_000_000)));
  }

  private static ChainFile chain(long id, Optional<String> symbol, Optional<URI> explorer) {
    BridgeAddress any = BridgeAddress.ZERO;
    return new ChainFile(
            new RsmId(id), URI.create("http://127.0.0.1:1"), any, any, any, any, 1, List.of())
        .with(
            new ChainListing(
                Optional.empty(), Optional.empty(), symbol, Optional.empty(), explorer));
  }

  private static String nativeToken(long id, Optional<String> symbol) {
    return NativeToken.orPlaceholder(chain(id, symbol, Optional.empty())).describe();
  }

  @Test
  void aNativeTokenIsNamedByTheChainFileOrByItsWellKnownName() {
    assertEquals("name \"Ether\", symbol \"ETH\", 18 decimals", nativeToken(1, Optional.empty()));
    assertEquals("name \"Ether\", symbol \"ETH\", 18 decimals", nativeToken(1, Optional.of("ETH")));
    assertEquals(
        "name \"FORK\", symbol \"FORK\", 18 decimals", nativeToken(1, Optional.of("FORK")));
    assertEquals(
        "name \"Coin of chain 77\", symbol \"C77\", 18 decimals",
        nativeToken(77, Optional.empty()));
  }

  @Test
  void anUnnamedNativeTokenTakesTheNameOfItsWrappedToken() {
    ChainFile chain = chain(77, Optional.empty(), Optional.empty());
    var origin = new BridgeDirectory.ChainAddress(chain.id(), BridgeAddress.ZERO);
    var token = new BridgeDirectory.Token("DUCK", "Duck", 18, origin, List.of(origin));
    assertEquals(
        new BridgeDirectory.Currency("DUCK", "Duck", 18),
        TokenDirectory.named(TokenList.describe(chain), List.of(token)).nativeToken());
  }

  @Test
  void aTransactionUrlExtendsTheExplorersPath() {
    Map.of(
            "https://scan.example", "https://scan.example/tx/0x12",
            "https://scan.example/l2/", "https://scan.example/l2/tx/0x12",
            "https://scan.example/?net=b", "https://scan.example/tx/0x12?net=b")
        .forEach((base, page) ->
            assertEquals(
                Optional.of(page),
                chain(1, Optional.empty(), Optional.of(URI.create(base)))
                    .listing()
                    .transactionUrl("0x12")));
  }
}
