package dev.mallard.cli.common;

import dev.mallard.operations.family.chain.ChainFileUrl;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The converter of every argument that names a chain or ledger file, by path or by URL. A download
 * depends on other options, so {@link ChainArguments} performs it after parsing, and sets the
 * argument to the stored file's path before the command runs.
 */
public final class ChainSource implements ITypeConverter<Path> {
  /** The sentence that ends the help text of every argument that uses this converter. */
  public static final String HELP = " A path, or https://HOST/FILE#sha256=HEX.";

  private static final Path UNRESOLVED = Path.of("unresolved URL");

  @Override
  public Path convert(String text) {
    return ChainFileUrl.isUrl(text) ? UNRESOLVED : new UserPath().convert(text);
  }

  /**
   * The converter for the chain file of a second bridge between the same chains. Its download is
   * stored in a subfolder.
   */
  public static final class Successor implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return new ChainSource().convert(text);
    }
  }

  /**
   * The converter for a chain file that the command rewrites. It refuses a URL, because the
   * downloaded copy would then differ from the published file.
   */
  public static final class Rewritten implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      if (ChainFileUrl.isUrl(text)) {
        throw new TypeConversionException(
            "this command rewrites the file, so give the path of the original, not a URL");
      }
      return new UserPath().convert(text);
    }
  }

  /**
   * The converter for a string argument that may be a chain file's URL, or something other than a
   * file.
   */
  public static final class OrText implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return text;
    }
  }
}
