package dev.mallard.cli.common;

import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.config.input.PrivateKeys;
import dev.mallard.config.input.Urls;
import dev.mallard.keys.AlgorandMnemonic;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.account.AccountAddress;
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
 * The converters for {@code @Option(converter = …)}. Each reports an invalid value as a usage
 * error.
 */
public final class Converters {
  private Converters() {}

  /**
   * Parses a value, and turns the parser's {@code IllegalArgumentException} into picocli's one-line
   * conversion error.
   *
   * @param errorPrefix the text that precedes the exception's message
   */
  private static <T> T read(String text, Function<String, T> reader, String errorPrefix) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(errorPrefix + invalid.getMessage());
    }
  }

  private static <T> T read(String text, Function<String, T> reader) {
    return read(text, reader, "'" + text + "': ");
  }

  /** Parses the address of an account or a contract. */
  public static final class Address implements ITypeConverter<BridgeAddress> {
    @Override
    public BridgeAddress convert(String text) {
      return read(text, Eip55::parse, "'" + text + "' is not a valid address: ");
    }
  }

  /** Parses the address of an account, in the notation of any chain family. */
  public static final class Account implements ITypeConverter<AccountAddress> {
    @Override
    public AccountAddress convert(String text) {
      return read(text, Families::parseAccount, "'" + text + "' is not a valid address: ");
    }
  }

  /** Parses a decimal number that is not a token amount. */
  public static final class Decimal implements ITypeConverter<BigDecimal> {
    @Override
    public BigDecimal convert(String text) {
      return read(text, Amounts::parse);
    }
  }

  /** Parses an amount of the native token, and checks that it can be expressed in wei. */
  public static final class NativeAmount implements ITypeConverter<BigDecimal> {
    @Override
    public BigDecimal convert(String text) {
      BigInteger _ = read(text, amount -> Amounts.toWei(Amounts.parse(amount)));
      return Amounts.parse(text);
    }
  }

  /** Parses an HTTP URL. Error messages do not repeat the URL, which may contain credentials. */
  public static final class Url implements ITypeConverter<URI> {
    @Override
    public URI convert(String text) {
      String errorPrefix = "expected a URL like http://host:8545, but ";
      return read(text, url -> Urls.parse(url, Urls.HTTP), errorPrefix);
    }
  }

  /**
   * Parses an HTTP URL that will be published, and rejects one with a user name or password. A
   * secret in the path or query is not detected.
   */
  public static final class PublicUrl implements ITypeConverter<URI> {
    @Override
    public URI convert(String text) {
      return read(text, ChainListing::parseUrl, "");
    }
  }

  /** Parses the name of a chain or a token. */
  public static final class Name implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return read(text, ChainListing::parseName);
    }
  }

  /** Parses a token's symbol. */
  public static final class Symbol implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return read(text, ChainListing::parseSymbol);
    }
  }

  /**
   * Parses the path of a file that holds a secret. It rejects a value that looks like a private key
   * and is not an existing file, because users of other tools may pass the key itself by mistake.
   */
  public static final class SecretPath implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      Path file = new UserPath().convert(text);
      if (AlgorandMnemonic.appearsIn(text) && !Files.exists(file)) {
        throw new TypeConversionException(PrivateKeys.PHRASE_IN_ARGUMENTS);
      }
      if (PrivateKeys.looksLikePrivateKey(text) && Files.notExists(file)) {
        throw new TypeConversionException(
            "expected a file, but this looks like a private key; see `mallard key import`, and"
                + " clear your shell's history");
      }
      return file;
    }
  }
}
