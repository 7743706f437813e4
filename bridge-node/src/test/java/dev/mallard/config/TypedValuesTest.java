package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Mistake;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.config.input.Urls;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a value as users type or paste it either parses like its canonical form, or is
 * rejected with a reason.
 */
final class TypedValuesTest {
  private static final String LOWER = "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed";

  private static String cause(Executable reading) {
    return assertThrows(IllegalArgumentException.class, reading).getMessage();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
        "0x5AAEB6053F3E94C9B9A09F33669435E7EF1BEAED",
        "0X5AAEB6053F3E94C9B9A09F33669435E7EF1BEAED",
        " " + LOWER + "\r\n",
        "\u00a0" + LOWER + "\u200b"
      })
  void anAddressIsRead(String text) {
    assertEquals(LOWER, Eip55.parse(text).toHex());
  }

  @ParameterizedTest
  @CsvSource({
    "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beae, 39 digits",
    "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAee, checksum",
    "5aaeb6053f3e94c9b9a09f33669435e7ef1beaed, 0x",
    "0x5aaeb6O53f3e94c9b9a09f33669435e7ef1beaed, not a hex digit",
    "0x0000000000000000000000000000000000000000, zero"
  })
  void anAddressIsRefused(String text, String cause) {
    assertTrue(cause(() -> Eip55.parse(text)).contains(cause));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.5", ".5", " 0.50000000 ", "+0.5", "5e-1"})
  void anAmountIsRead(String text) {
    assertEquals(BigInteger.valueOf(500_000), Amounts.units(Amounts.parse(text), 6));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1.0000001|6 decimals",
        "1,5|comma",
        "1 000|not a number",
        "1e999999999|not a number",
        "1e80|larger",
        "-1|negative",
        ".|not a number"
      })
  void anAmountIsRefused(String text, String cause) {
    assertTrue(cause(() -> Amounts.units(Amounts.parse(text), 6)).contains(cause));
  }

  @Test
  void aUrlIsRead() {
    assertEquals("https://host/Key", Urls.parse(" HTTPS://host/Key\n", Urls.HTTP).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "user:secret@host:8545",
        "http://user:secret @host",
        "http://user:secret#1@host",
        "http://user:a@secret@host",
        "ws://host/secret",
        "http://host:99999/secret"
      })
  void errorForARejectedUrlDoesNotQuoteIt(String text) {
    assertFalse(cause(() -> Urls.parse(text, Urls.HTTP)).contains("secret"));
  }

  @ParameterizedTest
  @CsvSource({
    "https://user:secret@host:8545/, https://host:8545/",
    "https://host/v3/secret, https://host",
    "https://host?key=secret, https://host",
    "http://[::1]:9650/ext/bc/C/rpc?token=secret, http://[::1]:9650/ext/bc/C/rpc"
  })
  void aPublicUrlHasNoSecret(URI url, URI expected) {
    assertEquals(expected, Urls.withoutSecrets(url));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"x = |[", "x = |{a=", "x = |[\"]\",", "x = ['''a'''', |[", "a|.a"})
  void deepTomlIsRefused(String start, String unit) {
    List<Mistake> errors = new ArrayList<>();
    String toml = "id = 1\n" + start + unit.repeat(20_000) + " = 1";
    assertTrue(TomlText.parse(toml, errors).isEmpty());
    assertEquals("line 2", errors.getFirst().key());
    assertTrue(errors.getFirst().value().contains("16 levels"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 1_000_000_000_000_000_000L, Long.MAX_VALUE})
  void aQuotedNumberIsRead(long number) {
    assertEquals(Optional.of(number), quotedPositive(Long.toString(number), new ArrayList<>()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0", "9223372036854775808", "-9999999999999999999", "18446744073709551617"})
  void aQuotedNumberOutOfRangeIsRefused(String text) {
    List<Mistake> errors = new ArrayList<>();
    assertEquals(Optional.empty(), quotedPositive(text, errors));
    assertEquals(List.of("write the ID"), errors.stream().map(Mistake::remedy).toList());
  }

  private static Optional<Long> quotedPositive(String text, List<Mistake> errors) {
    return TomlText.parse("id = " + TomlText.quoted(text), errors)
        .flatMap(table -> new TomlFields(table, "", errors).positive("id", "write the ID"));
  }

  @Test
  void quotedTextIsReadBackUnchanged() {
    for (char c = 0; c <= 0xff; c++) {
      String text = "a" + c + "b";
      String toml = "path = " + TomlText.quoted(text);
      assertEquals(
          Optional.of(text),
          TomlText.parse(toml, new ArrayList<>()).map(table -> table.getString("path")),
          "character " + (int) c);
    }
  }

  @Test
  void bracketsInCommentsAndStringsDoNotCountAsNesting() {
    String many = "[.".repeat(50);
    String toml = "# " + many + "\na = \"\\\"" + many + "\"\nb = '''\n" + many + "'''\n";
    assertTrue(TomlText.parse(toml, new ArrayList<>()).isPresent());
  }
}
