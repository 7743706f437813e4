package dev.mallard.operations.family.model.connect;

import dev.mallard.operations.family.model.Plan;
import java.util.List;
import java.util.Optional;

/**
 * The links between two chains' gateways for applications, as one key finds them.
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
