package dev.mallard.app.cli.admin;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.TokenChoice;
import dev.mallard.evm.admin.TokenSetup;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.transfer.TokenCatalog;
import dev.mallard.evm.transfer.TokenCatalog.Entry;
import dev.mallard.evm.transfer.TokenCatalog.Wrapped;
import dev.mallard.family.token.RateLimit;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard token list}: lists the tokens that the chains have registered. */
@Command(
    name = "list",
    description = "List the tokens that the chains have registered, with their rate limits.",
    footer = {"", "Needs no key and no bridge node; it reads the TokenBridge's logs."})
final class TokenListCommand extends BaseCommand {
  @Mixin private JsonOption json = new JsonOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  record Report(List<Token> tokens) {}

  @JsonPropertyOrder("origin")
  record Token(
      @JsonUnwrapped Contract origin,
      boolean isRegistered,
      List<WrappedToken> wrapped,
      List<String> warnings) {}

  @JsonPropertyOrder("contract")
  record WrappedToken(
      @JsonUnwrapped Contract contract, Optional<Limit> limit, Optional<Limit> returnLimit) {}

  record Contract(
      RsmId chain, BridgeAddress address, String symbol, String name, OptionalInt decimals) {
    static Contract of(ChainFile chain, BridgeAddress address, TokenMetadata token) {
      return new Contract(chain.id(), address, token.symbol(), token.name(), token.decimals());
    }
  }

  record Limit(BigInteger capacity, BigInteger perSecond, BigInteger available) {
    static Limit of(RateLimit limit) {
      return new Limit(limit.capacity(), limit.perSecond(), limit.room());
    }
  }

  @Override
  public Integer call() throws IOException {
    List<Entry> entries;
    try (TokenCatalog catalog = TokenCatalog.open(bridge.chains())) {
      entries = catalog.all();
    }
    entries.forEach(this::print);
    json.print(new Report(entries.stream().map(TokenListCommand::describe).toList()));
    return ExitCode.OK;
  }

  private void print(Entry entry) {
    TokenMetadata token = entry.metadata();
    json.printText(
        (token.symbol().isEmpty() ? "unnamed" : token.symbol()) + ": " + token.describe());
    json.printText("  origin   " + location(entry.origin(), entry.address()));
    for (Wrapped wrapped : entry.wrapped()) {
      json.printText("  wrapped  " + location(wrapped.chain(), wrapped.address()));
      json.printText(limit(entry.origin(), wrapped.chain(), wrapped.limit(), token));
      json.printText(limit(wrapped.chain(), entry.origin(), wrapped.returnLimit(), token));
    }
    entry.warnings().forEach(warning -> json.printText("  Warning: " + warning + "."));
  }

  private static String location(ChainFile chain, BridgeAddress address) {
    return (address.equals(BridgeAddress.ZERO) ? TokenChoice.NATIVE : address.toHex())
        + " on "
        + ChainText.label(chain);
  }

  private static String limit(
      ChainFile from, ChainFile to, Optional<RateLimit> limit, TokenMetadata token) {
    return ("    limit from " + from.id() + " to " + to.id() + ": ")
        + limit
            .map(set ->
                TokenSetup.describe(token, set.capacity(), set.perSecond())
                    + ("; " + token.format(set.room()) + " available"))
            .orElse("none");
  }

  private static Token describe(Entry entry) {
    List<WrappedToken> wrapped = new ArrayList<>();
    for (Wrapped one : entry.wrapped()) {
      Contract contract = Contract.of(one.chain(), one.address(), one.metadata());
      wrapped.add(
          new WrappedToken(contract, one.limit().map(Limit::of), one.returnLimit().map(Limit::of)));
    }
    Contract origin = Contract.of(entry.origin(), entry.address(), entry.metadata());
    return new Token(origin, entry.isRegistered(), wrapped, entry.warnings());
  }
}
