package dev.mallard.app.cli;

import dev.mallard.evm.validator.EpochOutlook;
import dev.mallard.evm.validator.EpochOutlook.Member;
import dev.mallard.evm.validator.StakeLimits;
import dev.mallard.stake.BridgeAddress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** A chain's validator set for programs. */
final class ValidatorJson {
  private ValidatorJson() {}

  static JsonObject of(EpochOutlook outlook) {
    JsonObject json =
        new JsonObject()
            .put("chain", outlook.chain())
            .put("contractsVersion", outlook.version().toString())
            .put("epoch", outlook.epoch())
            .put("stake", outlook.total().toString())
            .put("hasStakingModule", outlook.isStakeElsewhere());
    if (outlook.epoch() > 0) {
      json.put("startedAt", outlook.startedAt().toString())
          .put("isConfirmed", outlook.isKnownEverywhere())
          .put("canEnd", outlook.obstacle().isEmpty());
      outlook.obstacle().ifPresent(why -> json.put("obstacle", why));
    }
    outlook.limits().ifPresent(limits -> json.put("limits", limits(limits)));
    outlook
        .endWithoutSilent()
        .ifPresent(time -> json.put("canEndWithoutSilentAt", time.toString()));
    return json.put("validators", JsonOption.array(outlook.members(), one -> member(outlook, one)))
        .put("formerKeys", JsonOption.array(outlook.formerKeys(), one -> member(outlook, one)))
        .put("warnings", new JsonArray(outlook.version().weaknesses()));
  }

  private static JsonObject limits(StakeLimits limits) {
    JsonObject json =
        new JsonObject()
            .put("stakeFloor", limits.floor().toString())
            .put("needsAdmission", limits.needsAdmission());
    limits
        .cap()
        .ifPresent(cap ->
            json.put("allowance", cap.allowance().toString())
                .put("allowanceLeft", cap.room().toString())
                .put("allowanceSeconds", cap.period().toSeconds()));
    return json;
  }

  private static JsonObject member(EpochOutlook outlook, Member member) {
    JsonObject json =
        new JsonObject()
            .put("bridgeKey", member.key().toHex())
            .put("stake", member.stake().toString())
            .put("bonded", member.bonded().toString())
            .put("isActive", member.isActive())
            .put("isStaying", outlook.isStaying(member))
            .put("isTombstoned", member.isSlashed())
            .put("hasHeartbeat", member.isAwake());
    if (member.isListed()) {
      json.put("eligibleAt", member.countsFrom().toString());
    }
    member.freeAt().ifPresent(time -> json.put("unbondsAt", time.toString()));
    return json;
  }

  /**
   * What one node's operator must know.
   *
   * @param held bundles at the node that its chain has not executed
   */
  static JsonObject node(EpochOutlook outlook, BridgeAddress key, long held) {
    return new JsonObject()
        .put("bridgeKey", key.toHex())
        .put("mayStop", outlook.member(key).orElseThrow().hasLeft() && held == 0)
        .put("advice", new JsonArray(new ValidatorText(outlook).advice(key, held)));
  }
}
