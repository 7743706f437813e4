package dev.mallard.app.cli;

import static dev.mallard.app.cli.JsonOption.array;

import dev.mallard.api.json.GovernanceJson;
import dev.mallard.api.json.Json;
import dev.mallard.evm.audit.AuditReport;
import dev.mallard.evm.client.RateLimit;
import dev.mallard.evm.message.StreamProgress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** An audit for programs. Amounts are decimal strings; a field without a value is absent. */
final class AuditJson {
  private AuditJson() {}

  static JsonObject of(AuditReport report) {
    return new JsonObject()
        .put("ok", report.mismatches().isEmpty())
        .put("mismatches", new JsonArray(report.mismatches()))
        .put("warnings", new JsonArray(report.warnings()))
        .put("chains", array(report.chains(), AuditJson::chain))
        .put("streams", array(report.streams(), AuditJson::stream))
        .put("tokens", array(report.tokens(), AuditJson::token));
  }

  private static JsonObject chain(AuditReport.Chain chain) {
    JsonObject json =
        new JsonObject()
            .put("chain", chain.id().value())
            .put("block", chain.block())
            .put("blockAt", chain.time().toString())
            .put("contractsVersion", chain.governance().version())
            .put("epoch", chain.epoch())
            .put("validators", chain.validators())
            .put("stake", chain.stake().toString());
    chain.stakeFloor().ifPresent(floor -> json.put("stakeFloor", floor.toString()));
    chain.remoteSetExpiry().ifPresent(end -> json.put("remoteSetExpiresAt", end.toString()));
    return json.put("roles", array(chain.roles(), AuditJson::roles))
        .put(
            "notices",
            new JsonArray(Json.write(GovernanceJson.notices(chain.governance().notices()))));
  }

  private static JsonObject roles(AuditReport.Roles roles) {
    return new JsonObject()
        .put("contract", roles.contract())
        .put("admin", roles.admin().toHex())
        .put("isCouncil", roles.isCouncil())
        .put("guardian", roles.guardian().toHex());
  }

  private static JsonObject stream(StreamProgress stream) {
    return new JsonObject()
        .put("source", stream.source().value())
        .put("destination", stream.destination().value())
        .put("sent", stream.sent())
        .put("executed", stream.executed())
        .put("isGenuine", stream.isGenuine());
  }

  private static JsonObject token(AuditReport.Token token) {
    JsonObject inFlight = new JsonObject();
    for (AuditReport.InFlight kind : AuditReport.InFlight.values()) {
      inFlight.put(kind.name().toLowerCase(Locale.ROOT), token.inFlight(kind).toString());
    }
    return new JsonObject()
        .put("symbol", token.symbol())
        .put("decimals", token.decimals())
        .put("origin", origin(token.origin()))
        .put("wrapped", wrapped(token.wrapped()))
        .put("inFlight", inFlight)
        .put("difference", token.difference().toString());
  }

  private static JsonObject origin(AuditReport.Origin origin) {
    JsonObject json =
        new JsonObject()
            .put("chain", origin.chain().value())
            .put("address", origin.address().toHex())
            .put("escrow", origin.escrow().toString())
            .put("voidPayouts", origin.voidPayouts().toString())
            .put("delayed", origin.delayed().toString())
            .put("otherEscrow", origin.otherEscrow().toString())
            .put("balance", origin.balance().toString());
    origin.limit().ifPresent(limit -> json.put("limit", limit(limit)));
    return json;
  }

  private static JsonObject wrapped(AuditReport.Wrapped wrapped) {
    JsonObject json = new JsonObject().put("chain", wrapped.chain().value());
    wrapped.address().ifPresent(address -> json.put("address", address.toHex()));
    json.put("supply", wrapped.supply().toString());
    wrapped.limit().ifPresent(limit -> json.put("limit", limit(limit)));
    return json;
  }

  private static JsonObject limit(RateLimit limit) {
    return new JsonObject()
        .put("capacity", limit.capacity().toString())
        .put("perSecond", limit.perSecond().toString())
        .put("room", limit.room().toString());
  }
}
