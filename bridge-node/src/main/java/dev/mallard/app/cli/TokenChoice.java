package dev.mallard.app.cli;

import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.transfer.TokenCatalog;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads which token and which chain a user means; a wrong one is a usage error. */
record TokenChoice(CommandSupport typed) {
  static final String NATIVE = "native";

  /** Also a damaged address, which must not be taken for a symbol. */
  private static final Pattern ADDRESS = Pattern.compile("(?i)0x|[0-9a-f]{20}");

  /** Zero for the native token; empty if the text is a symbol. */
  Optional<BridgeAddress> address(String option, String text) {
    if (NATIVE.equalsIgnoreCase(text.strip())) {
      return Optional.of(BridgeAddress.ZERO);
    }
    return ADDRESS.matcher(text).find()
        ? Optional.of(typed.address(option, text))
        : Optional.empty();
  }

  /** The one token that was found for a text. */
  TokenCatalog.Entry only(String option, String text, List<TokenCatalog.Entry> found) {
    String subject = option + " '" + text + "' ";
    typed.require(
        !found.isEmpty(), subject + "is no token of this bridge: see `mallard token list`");
    typed.require(
        found.size() == 1,
        subject
            + "may be "
            + found.stream()
                .map(entry -> ChainText.token(entry.origin(), entry.address()))
                .collect(Collectors.joining(" or "))
            + ": name it by an address that `mallard token list` shows");
    return found.getFirst();
  }

  /** The file of the chain that an option names. */
  ChainFile chain(String option, long id, List<ChainFile> chains) {
    return chains.stream()
        .filter(chain -> chain.id().value() == id)
        .findFirst()
        .orElseThrow(() ->
            typed.usageError(
                (option + " " + id + " is none of the chains here: ")
                    + chains.stream().map(ChainFile::id).toList()));
  }
}
