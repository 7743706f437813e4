package dev.mallard.app.cli;

import dev.mallard.evm.admin.TokenSetup;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.RateLimit;
import dev.mallard.evm.client.TokenMetadata;
import dev.mallard.evm.transfer.TokenCatalog;
import dev.mallard.evm.transfer.TokenCatalog.Entry;
import dev.mallard.evm.transfer.TokenCatalog.Wrapped;
import dev.mallard.stake.BridgeAddress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard token list}: what the chains have registered. */
@Command(
    name = "list",
    description = "List the tokens that the chains have registered, with their rate limits.",
    footer = {"", "Needs no key and no bridge node; it reads the TokenBridge's logs."})
final class TokenListCommand implements Callable<Integer> {
  @Mixin private JsonOption output = new JsonOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  @Override
  public Integer call() throws IOException {
    List<Entry> entries;
    try (TokenCatalog catalog = TokenCatalog.open(bridge.chains())) {
      entries = catalog.all();
    }
    PrintWriter out = output.text();
    entries.forEach(entry -> print(entry, out));
    out.flush();
    output.print(new JsonObject().put("tokens", JsonOption.array(entries, TokenListCommand::json)));
    return ExitCode.OK;
  }

  private static void print(Entry entry, PrintWriter out) {
    TokenMetadata token = entry.metadata();
    out.println((token.symbol().isEmpty() ? "unnamed" : token.symbol()) + ": " + token.describe());
    out.println("  origin   " + place(entry.origin(), entry.address()));
    for (Wrapped wrapped : entry.wrapped()) {
      out.println("  wrapped  " + place(wrapped.chain(), wrapped.address()));
      out.println(limit(entry.origin(), wrapped.chain(), wrapped.limit(), token));
      out.println(limit(wrapped.chain(), entry.origin(), wrapped.returnLimit(), token));
    }
    entry.warnings().forEach(warning -> out.println("  Warning: " + warning + "."));
  }

  private static String place(ChainFile chain, BridgeAddress address) {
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

  private static JsonObject json(Entry entry) {
    JsonArray wrapped = new JsonArray();
    for (Wrapped one : entry.wrapped()) {
      JsonObject json = json(one.chain(), one.address(), one.metadata());
      one.limit().ifPresent(limit -> json.put("limit", json(limit)));
      one.returnLimit().ifPresent(limit -> json.put("returnLimit", json(limit)));
      wrapped.add(json);
    }
    return json(entry.origin(), entry.address(), entry.metadata())
        .put("isRegistered", entry.isRegistered())
        .put("wrapped", wrapped)
        .put("warnings", new JsonArray(entry.warnings()));
  }

  private static JsonObject json(ChainFile chain, BridgeAddress address, TokenMetadata token) {
    JsonObject json =
        new JsonObject()
            .put("chain", chain.id().value())
            .put("address", address.toHex())
            .put("symbol", token.symbol())
            .put("name", token.name());
    token.decimals().ifPresent(decimals -> json.put("decimals", decimals));
    return json;
  }

  private static JsonObject json(RateLimit limit) {
    return new JsonObject()
        .put("capacity", limit.capacity().toString())
        .put("perSecond", limit.perSecond().toString())
        .put("available", limit.room().toString());
  }
}
