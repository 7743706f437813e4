package dev.mallard.operations.algorand.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.TokenSupply;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a token's decimals and supply are fitted into a wrapped Algorand asset, and what
 * commands report about assets.
 */
final class AssetRulesTest {
  @ParameterizedTest
  @CsvSource({
    "18, 0, 8",
    "6, 1e17, 6",
    "18, 1.84e27, 8",
    "18, 1.85e27, 7",
    "18, 1e33, 2",
    "18, 1e77, 0",
    "0, 5, 0",
    "46, 0, 8"
  })
  void aHundredTimesTheSupplyFitsIfAnyDecimalsAllowIt(int decimals, BigDecimal supply, int kept)
      throws IOException {
    Wrapping form =
        WrappedAssets.RULES.wrap(
            token(decimals), new TokenSupply(supply.toBigInteger(), Optional.empty()));
    assertEquals(token(kept), form.metadata());
    assertEquals(decimals - kept, form.droppedDecimals());
  }

  @Test
  void aCappedSupplyNeedsNoHeadroom() throws IOException {
    var supply = new TokenSupply(TokenBox.WRAPPED_TOTAL, Optional.of(TokenBox.WRAPPED_TOTAL));
    assertEquals(0, WrappedAssets.RULES.wrap(token(6), supply).droppedDecimals());
  }

  @Test
  void tooManyDecimalsAreRefused() {
    assertThrows(IOException.class, () -> WrappedAssets.RULES.wrap(token(47), TokenSupply.UNKNOWN));
  }

  @Test
  void textsAreCutBetweenCharacters() {
    assertEquals(
        new TokenMetadata("n".repeat(31), "€€", OptionalInt.empty()),
        WrappedAssets.RULES.shorten(
            new TokenMetadata("n".repeat(31) + " x", "€€€", OptionalInt.empty())));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1005, 0", "1006, 10", "9999, 100"})
  void anOverdrawnLimitRefills(long time, BigInteger room) {
    RouteBox route =
        new RouteBox(
            BigInteger.ZERO,
            BigInteger.valueOf(100),
            BigInteger.TEN,
            BigInteger.valueOf(150),
            1_000,
            Optional.of(BigInteger.valueOf(1_000_000)));
    assertEquals(room, Assets.limitAt(route, time).room());
  }

  @ParameterizedTest
  @ValueSource(strings = {"manager", "freeze address", "clawback address", "frozen by default"})
  void eachPowerOfAnIssuerGetsOneWarning(String power) {
    Address issuer = Address.ofApplication(1);
    Function<String, Optional<Address>> role =
        name -> Optional.of(issuer).filter(_ -> power.startsWith(name));
    Asset asset =
        new Asset(
            issuer,
            BigInteger.TEN,
            0,
            "",
            "",
            Bytes.EMPTY,
            power.startsWith("frozen"),
            role.apply("manager"),
            Optional.of(issuer),
            role.apply("freeze"),
            role.apply("clawback"));
    List<String> warnings = Assets.issuerWarnings(asset, Address.ofApplication(2));
    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().contains(power));
  }

  @Test
  void aChainFileListsAssetsById(@TempDir Path folder) throws IOException {
    Path path = folder.resolve("9.toml");
    AlgorandChainFile file =
        new AlgorandChainFile(
                new RsmId(9),
                URI.create("http://unused.invalid"),
                Bytes32.repeat((byte) 1),
                BridgeApps.of(1, 2, 3),
                1,
                ChainListing.NONE)
            .withTokens(Stream.of(7L, 8L, 7L).map(ShortAddresses::ofApplication).toList());
    file.write(path);
    assertEquals(file, Families.read(path));
    for (String invalid : List.of("[0]", "[\"7\"]", "7")) {
      Files.writeString(path, file.toToml().replace("[7, 8]", invalid));
      assertTrue(
          assertThrows(IOException.class, () -> Families.read(path))
              .toString()
              .contains("a list of asset ids"));
    }
  }

  private static TokenMetadata token(int decimals) {
    return new TokenMetadata("Token", "T", OptionalInt.of(decimals));
  }
}
