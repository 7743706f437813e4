package dev.mallard.testnet.sim.mutants;

import dev.mallard.testnet.sim.world.Mutant;

/**
 * A mutant.
 *
 * @param name on the command line
 * @param what was done wrong, in a sentence
 */
public record NamedMutant(String name, String what, Mutant mutant) {}
