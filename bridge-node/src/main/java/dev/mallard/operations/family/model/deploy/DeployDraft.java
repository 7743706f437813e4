package dev.mallard.operations.family.model.deploy;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;

/**
 * A planned deployment.
 *
 * @param permanent describes the values that the plan sets permanently
 * @param safeguards describes the protections that the plan sets
 * @param notes further lines for the operator
 * @param file the chain file to write before the plan runs; empty if the contracts' addresses are
 *     not known yet, in which case the plan writes it
 */
public record DeployDraft(
    RsmId chain,
    List<String> permanent,
    List<String> safeguards,
    List<String> notes,
    Optional<ChainDescriptor> file,
    Plan plan) {}
