package dev.mallard.app.cli;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.transfer.TokenCatalog;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Resolves the tokens and chains named on the command line. An invalid name is a usage error. */
public record TokenChoice(CommandSupport command) {
  public static final String NATIVE = "native";

  /**
   * Matches text that looks like an address, even a malformed one, which must not be mistaken for a
   * symbol.
   */
  private static final Pattern ADDRESS = Pattern.compile("(?i)0x|[0-9a-f]{20}");

  /**
   * Parses a token address. Returns the zero address for the native token, and empty if the text is
   * a symbol.
   */
  public Optional<BridgeAddress> address(String option, String text) {
    if (NATIVE.equalsIgnoreCase(text.strip())) {
      return Optional.of(BridgeAddress.ZERO);
    }
    return ADDRESS.matcher(text).find()
        ? Optional.of(command.address(option, text))
        : Optional.empty();
  }

  /** Returns the only token in {@code found}. No match, or more than one, is a usage error. */
  public TokenCatalog.Entry only(String option, String text, List<TokenCatalog.Entry> found) {
    String subject = option + " '" + text + "' ";
    command.require(
        !found.isEmpty(), subject + "is not a token of this bridge: see `mallard token list`");
    command.require(
        found.size() == 1,
        subject
            + "may be "
            + found.stream()
                .map(entry -> ChainText.token(entry.origin(), entry.address()))
                .collect(Collectors.joining(" or "))
            + ": name it by an address that `mallard token list` shows");
    return found.getFirst();
  }

  /** Returns the file of the chain whose id an option gives. */
  public ChainFile chain(String option, long id, List<ChainFile> chains) {
    return chains.stream()
        .filter(chain -> chain.id().value() == id)
        .findFirst()
        .orElseThrow(() ->
            command.usageError(
                (option + " " + id + " is not one of the known chains: ")
                    + chains.stream().map(ChainFile::id).toList()));
  }
}
