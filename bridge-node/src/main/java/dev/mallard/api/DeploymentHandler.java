package dev.mallard.api;

import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.TokenMetadata;
import dev.mallard.setup.BridgeDirectory;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** {@code GET /v1/deployment}: read from the chains for all who ask, and cached briefly. */
final class DeploymentHandler implements Operation {
  /** A new token shows after so long. */
  private static final long GOOD_NANOS = Duration.ofSeconds(15).toNanos();

  /** If tokens may be missing. */
  private static final long POOR_NANOS = Duration.ofSeconds(5).toNanos();

  private static final int WAITING_MAX = 256;

  private final ChainQuestions questions;
  private final LongSupplier nanoClock;
  private final List<Exchange> waiting = new ArrayList<>();
  private @Nullable Answer kept;
  private long keptUntilNanos;

  DeploymentHandler(ChainQuestions questions, LongSupplier nanoClock) {
    this.questions = questions;
    this.nanoClock = nanoClock;
  }

  @Override
  public String path() {
    return "/v1/deployment";
  }

  @Override
  public void handle(Exchange exchange) {
    Answer known = kept;
    if (!questions.checkChains(exchange)) {
      return;
    }
    if (known != null && nanoClock.getAsLong() - keptUntilNanos < 0) {
      exchange.outlet().send(known);
    } else if (waiting.size() >= WAITING_MAX) {
      exchange.sendProblem(Problem.busy());
    } else {
      waiting.add(exchange);
      if (waiting.size() == 1) {
        questions.read(questions.guide()::deployment, this::onRead, this::onFailure);
      }
    }
  }

  private void onRead(BridgeDirectory deployment) {
    Answer answer = Answer.kept(JSON, json(deployment).encode());
    kept = answer;
    keptUntilNanos = nanoClock.getAsLong() + (deployment.isComplete() ? GOOD_NANOS : POOR_NANOS);
    answerAll(answer);
  }

  private void onFailure(Problem problem) {
    answerAll(Answer.of(problem));
  }

  private void answerAll(Answer answer) {
    List<Exchange> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(exchange -> exchange.outlet().send(answer));
  }

  private static JsonObject json(BridgeDirectory deployment) {
    JsonArray chains = new JsonArray();
    deployment.chains().forEach(chain -> chains.add(json(chain, deployment.nativeToken(chain))));
    JsonArray tokens = new JsonArray();
    deployment.tokens().forEach(token -> tokens.add(json(token)));
    JsonObject abi = new JsonObject();
    deployment.abis().forEach((name, text) -> abi.put(name, new JsonArray(text)));
    return new JsonObject().put("chains", chains).put("tokens", tokens).put("abi", abi);
  }

  private static JsonObject json(ChainFile chain, TokenMetadata nativeToken) {
    JsonObject json =
        new JsonObject()
            .put("id", chain.id().value())
            .put("name", chain.name())
            .put("rpc", chain.publicRpc().toString())
            .put("outbox", chain.outbox().toHex())
            .put("inbox", chain.inbox().toHex())
            .put("registry", chain.registry().toHex())
            .put("bridge", chain.bridge().toHex())
            .put(
                "nativeToken",
                new JsonObject()
                    .put("symbol", nativeToken.symbol())
                    .put("name", nativeToken.name())
                    .put("decimals", nativeToken.decimals().orElseThrow()));
    chain.listing().explorer().ifPresent(url -> json.put("explorer", url.toString()));
    chain.gateway().ifPresent(gateway -> json.put("gateway", gateway.toHex()));
    return json;
  }

  private static JsonObject json(BridgeDirectory.Token token) {
    JsonArray at = new JsonArray();
    token.at().forEach(place -> at.add(json(place)));
    return new JsonObject()
        .put("symbol", token.symbol())
        .put("name", token.name())
        .put("decimals", token.decimals())
        .put("home", json(token.home()))
        .put("at", at);
  }

  private static JsonObject json(BridgeDirectory.Place place) {
    return new JsonObject()
        .put("chain", place.chain().value())
        .put("address", place.address().toHex());
  }
}
