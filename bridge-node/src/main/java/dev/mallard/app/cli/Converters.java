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
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads the values of options, for {@code @Option(converter = …)}; a wrong one is a usage error.
 */
final class Converters {
  private Converters() {}

  /** Turns a reader's IllegalArgumentException into picocli's one sentence. */
  abstract static class Reader<T> implements ITypeConverter<T> {
    abstract T read(String text);

    /** What stands before the cause. */
    String verdict(String text) {
      return "'" + text + "': ";
    }

    @Override
    public final T convert(String text) {
      try {
        return read(text);
      } catch (IllegalArgumentException wrong) {
        throw new TypeConversionException(verdict(text) + wrong.getMessage());
      }
    }
  }

  /** An account or a contract. */
  static final class Address extends Reader<BridgeAddress> {
    @Override
    BridgeAddress read(String text) {
      return Eip55.parse(text);
    }

    @Override
    String verdict(String text) {
      return "'" + text + "' is no address: ";
    }
  }

  /** A decimal number that is no amount of a token. */
  static final class Decimal extends Reader<BigDecimal> {
    @Override
    BigDecimal read(String text) {
      return Amounts.parse(text);
    }
  }

  /** An amount of the native token. */
  static final class Coins extends Reader<BigDecimal> {
    @Override
    BigDecimal read(String text) {
      BigDecimal amount = Amounts.parse(text);
      BigInteger _ = Amounts.units(amount, Amounts.NATIVE_DECIMALS);
      return amount;
    }
  }

  /** An HTTP URL, which no error repeats. */
  static final class Url extends Reader<URI> {
    @Override
    URI read(String text) {
      return Urls.parse(text, Urls.HTTP);
    }

    @Override
    String verdict(String text) {
      return "it takes a URL like http://host:8545, but ";
    }
  }

  /** An HTTP URL without credentials. */
  static final class PublicUrl extends Reader<URI> {
    @Override
    URI read(String text) {
      return ChainListing.parseUrl(text);
    }

    @Override
    String verdict(String text) {
      return "";
    }
  }

  /** The name of a chain or a token. */
  static final class Name extends Reader<String> {
    @Override
    String read(String text) {
      return ChainListing.parseName(text);
    }
  }

  /** A token's symbol. */
  static final class Symbol extends Reader<String> {
    @Override
    String read(String text) {
      return ChainListing.parseSymbol(text);
    }
  }

  /** The name of a file with a secret, where other tools take the secret itself. */
  static final class SecretPath extends Reader<Path> {
    @Override
    Path read(String text) {
      Path file = Path.of(text);
      if (PrivateKeys.isLikeOne(text) && Files.notExists(file)) {
        throw new IllegalArgumentException(
            "it takes a file, and this looks like a private key; see `mallard key import`, and clear your shell's history");
      }
      return file;
    }

    @Override
    String verdict(String text) {
      return "";
    }
  }
}
