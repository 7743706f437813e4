package dev.mallard.operations.family.model.connect;

import dev.mallard.operations.family.model.Plan;
import java.util.List;
import java.util.Optional;

/**
 * Whether two chains' ERC-7786 gateway contracts are linked, that is, know each other's address,
 * and which of the missing links one key can create.
 *
 * @param state a sentence that reports them
 * @param plans the missing links that the key can create now
 * @param later the links that it can create once the chains are connected, each with its chain;
 *     empty if no link is missing, or more is wrong than that
 * @param awaitsOtherAdministrator whether, once the plans have run, a link is missing that the
 *     second chain's administrator can create
 */
public record GatewayLinks(
    String state,
    List<Plan> plans,
    Optional<List<String>> later,
    boolean awaitsOtherAdministrator) {}
