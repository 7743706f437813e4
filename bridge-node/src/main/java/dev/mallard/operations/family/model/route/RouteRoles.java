package dev.mallard.operations.family.model.route;

import dev.mallard.stake.BridgeAddress;
import java.util.Optional;

/** The accounts that control a route's contract on one chain. */
public record RouteRoles(
    BridgeAddress issuer, Optional<BridgeAddress> guardian, Optional<BridgeAddress> verifier) {}
