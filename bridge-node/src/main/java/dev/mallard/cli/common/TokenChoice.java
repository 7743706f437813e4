package dev.mallard.cli.common;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.flow.guide.TransferQuote;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Resolves the tokens and chains named on the command line. An invalid name is a usage error. */
public record TokenChoice(CommandSupport command) {
  public static final String NATIVE = TokenText.NATIVE;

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

  /**
   * Like {@link #address(String, String)}, but also accepts the notation of the given chain, such
   * as an Algorand asset's id.
   */
  public Optional<BridgeAddress> address(String option, String text, Deployment chain) {
    return chain
        .family()
        .traits()
        .notation()
        .parseContract(text.strip())
        .or(() -> address(option, text));
  }

  /**
   * Returns the registered token that a text names. No match, or more than one, is a usage error.
   *
   * @param preferred the chain on which an address, an id or {@code native} is looked up first.
   *     With it, {@code native} never matches another chain's native token
   */
  public TokenCatalog.Entry resolve(
      String option, String text, TokenCatalog catalog, Optional<RsmId> preferred)
      throws IOException {
    if (preferred.isPresent()) {
      Optional<BridgeAddress> address = address(option, text, catalog.chain(preferred.get()));
      if (address.isPresent()) {
        Optional<TokenCatalog.Entry> local = catalog.at(preferred.get(), address.get());
        if (local.isPresent() || address.get().equals(BridgeAddress.ZERO)) {
          return single(option, text, local.stream().toList());
        }
      }
    }
    return single(option, text, matches(option, text, catalog));
  }

  /** Returns all registered tokens that a text may name. */
  public List<TokenCatalog.Entry> matches(String option, String text, TokenCatalog catalog)
      throws IOException {
    for (Deployment chain : catalog.chains()) {
      Optional<BridgeAddress> address = address(option, text, chain);
      if (address.isPresent()) {
        return catalog.withAddress(address.get());
      }
    }
    return catalog.withSymbol(text.strip());
  }

  /** Returns the only token in {@code found}. No match, or more than one, is a usage error. */
  public TokenCatalog.Entry single(String option, String text, List<TokenCatalog.Entry> found) {
    String subject = option + " '" + text + "' ";
    command.require(
        !found.isEmpty(), subject + "is not a token of this bridge: see `mallard token list`");
    command.require(
        found.size() == 1,
        subject
            + "may be "
            + found.stream()
                .map(entry -> TokenText.label(entry.origin(), entry.address()))
                .collect(Collectors.joining(" or "))
            + ": name it by an address that `mallard token list` shows");
    return found.getFirst();
  }

  /**
   * Fails with the reason if a text names registered tokens, none of which can cross between two
   * chains.
   *
   * @param advice a sentence to add to the reason, or an empty string
   */
  public void refuseOtherRoute(
      String option, String text, TokenCatalog catalog, RsmId from, RsmId to, String advice)
      throws IOException {
    List<TokenCatalog.Entry> found = matches(option, text, catalog);
    String subject = option + " '" + text + "'";
    Optional<TokenCatalog.Entry> here =
        found.stream().filter(entry -> entry.at(from).isPresent()).findFirst();
    if (here.isEmpty()) {
      command.require(
          found.isEmpty(),
          subject + " does not exist on " + chainLabel(from) + ": see `mallard token list`");
      return;
    }
    RsmId origin = here.get().origin().id();
    command.require(
        !origin.equals(from),
        subject
            + " has no wrapped token on "
            + chainLabel(to)
            + ": see `mallard token add`"
            + (advice.isEmpty() ? "" : ". " + advice));
    Finding onward = TransferQuote.onward(subject, origin, to);
    throw command.usageError((onward.detail() + " " + onward.remedy() + " " + advice).strip());
  }

  /** Returns the file of the chain whose id an option gives. */
  public <T extends ChainDescriptor> T chain(String option, long id, List<T> chains) {
    return chains.stream()
        .filter(chain -> chain.id().value() == id)
        .findFirst()
        .orElseThrow(() ->
            command.usageError(
                (option + " " + id + " is not one of the known chains: ")
                    + chains.stream().map(ChainDescriptor::id).toList()));
  }

  /**
   * Returns the address of one of the bridge's tokens on a chain. An Algorand asset's id is looked
   * up on that chain alone, so that it needs no other chain's file or RPC.
   */
  public BridgeAddress registeredOn(
      String option, String text, Deployment deployment, List<ChainDescriptor> chains)
      throws IOException {
    Optional<BridgeAddress> id =
        deployment.family().traits().notation().parseContract(text.strip());
    Optional<LocalToken> found;
    if (id.isPresent()) {
      found = deployment.tokenBridge().find(deployment.tokenBridge().originOf(id.get()));
    } else {
      TokenCatalog catalog = TokenCatalog.open(command.openChains(), chains);
      found = resolve(option, text, catalog, Optional.of(deployment.id())).at(deployment.id());
    }
    return found
        .orElseThrow(() ->
            command.usageError(
                ("'" + text + "' is not a token of this bridge on " + deployment.label())
                    + ": see `mallard token list`"))
        .address();
  }
}
