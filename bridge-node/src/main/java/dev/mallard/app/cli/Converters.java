package dev.mallard.app.cli;

import dev.mallard.config.Amounts;
import dev.mallard.config.Eip55;
import dev.mallard.config.PrivateKeys;
import dev.mallard.config.Urls;
import dev.mallard.evm.client.ChainListing;
import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads the values of options, for {@code @Option(converter = …)}; a wrong one is a usage error.
 */
final class Converters {
  private Converters() {}

  /**
   * Turns a reader's IllegalArgumentException into picocli's one sentence.
   *
   * @param verdict what stands before the cause
   */
  private static <T> T read(String text, Function<String, T> reader, String verdict) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException wrong) {
      throw new TypeConversionException(verdict + wrong.getMessage());
    }
  }

  private static <T> T read(String text, Function<String, T> reader) {
    return read(text, reader, "'" + text + "': ");
  }

  /** An account or a contract. */
  static final class Address implements ITypeConverter<BridgeAddress> {
    @Override
    public BridgeAddress convert(String text) {
      return read(text, Eip55::parse, "'" + text + "' is no address: ");
    }
  }

  /** A decimal number that is no amount of a token. */
  static final class Decimal implements ITypeConverter<BigDecimal> {
    @Override
    public BigDecimal convert(String text) {
      return read(text, Amounts::parse);
    }
  }

  /** An amount of the native token. */
  static final class Coins implements ITypeConverter<BigDecimal> {
    @Override
    public BigDecimal convert(String text) {
      BigInteger _ = read(text, amount -> Amounts.toWei(Amounts.parse(amount)));
      return Amounts.parse(text);
    }
  }

  /** An HTTP URL, which no error repeats. */
  static final class Url implements ITypeConverter<URI> {
    @Override
    public URI convert(String text) {
      String verdict = "it takes a URL like http://host:8545, but ";
      return read(text, url -> Urls.parse(url, Urls.HTTP), verdict);
    }
  }

  /** An HTTP URL without credentials. */
  static final class PublicUrl implements ITypeConverter<URI> {
    @Override
    public URI convert(String text) {
      return read(text, ChainListing::parseUrl, "");
    }
  }

  /** The name of a chain or a token. */
  static final class Name implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return read(text, ChainListing::parseName);
    }
  }

  /** A token's symbol. */
  static final class Symbol implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return read(text, ChainListing::parseSymbol);
    }
  }

  /** The name of a file with a secret, where other tools take the secret itself. */
  static final class SecretPath implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      Path file = new UserPath().convert(text);
      if (PrivateKeys.isLikeOne(text) && Files.notExists(file)) {
        throw new TypeConversionException(
            "it takes a file, and this looks like a private key; see `mallard key import`, and clear your shell's history");
      }
      return file;
    }
  }
}
