package dev.mallard.operations.family.model.validator;

import dev.mallard.operations.family.chain.Currency;
import java.util.List;

/**
 * The properties in which the StakeRegistries of different families and versions differ.
 *
 * @param weaknesses the known security weaknesses of this version, one sentence each
 * @param exemptsReturningBonds whether a bond that rejoins is exempt from the cap on new stake
 * @param shortensUnbondingOnRequest whether unbonding ends early only after a transaction
 */
public record RegistryTraits(
    String version,
    List<String> weaknesses,
    Currency currency,
    boolean exemptsReturningBonds,
    boolean shortensUnbondingOnRequest) {
  public RegistryTraits {
    weaknesses = List.copyOf(weaknesses);
  }
}
