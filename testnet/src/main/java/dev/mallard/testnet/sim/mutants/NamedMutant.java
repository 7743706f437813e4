package dev.mallard.testnet.sim.mutants;

import dev.mallard.testnet.sim.world.Mutant;

/**
 * A mutant with its name and description.
 *
 * @param name the name that selects the mutant on the command line
 * @param description a sentence that describes the bug
 */
public record NamedMutant(String name, String description, Mutant mutant) {}
