package dev.mallard.operations.family.model.traits;

import dev.mallard.chain.spi.Notation;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.price.PriceRules;
import dev.mallard.operations.family.model.token.TokenRules;
import java.util.Optional;

/**
 * The constant description of a chain family.
 *
 * @param name its name in chain files and configurations
 * @param notation how its users write addresses and ids
 * @param accountBytes the length of an account's address. A transfer carries an account of more
 *     than 20 bytes in the place of a call's data ([AVM-7])
 * @param currency the unit of the native token, without any one chain's symbol
 * @param deferredExecution empty if the Inbox executes each entry when it accepts it
 */
public record FamilyTraits(
    String name,
    Notation notation,
    int accountBytes,
    Currency currency,
    TokenRules tokenRules,
    PriceRules priceRules,
    BlockRules blockRules,
    Optional<DeferredExecution> deferredExecution,
    FamilyTexts texts,
    Remedies remedies) {
  /** Returns those of the family's properties that affect what a bridge node shows and advises. */
  public ChainTraits forNode() {
    return new ChainTraits(
        Optional.of(name).filter(own -> !own.equals(ChainDescriptor.DEFAULT_FAMILY)),
        notation,
        currency.label(),
        blockRules,
        deferredExecution,
        remedies);
  }
}
