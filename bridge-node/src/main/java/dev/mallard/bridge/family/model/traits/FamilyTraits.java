package dev.mallard.bridge.family.model.traits;

import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.chain.Currency;
import dev.mallard.chain.spi.Notation;
import java.util.Optional;

/**
 * The constant description of a chain family.
 *
 * @param name its name in chain files and configurations
 * @param notation how its users write addresses and ids
 * @param currency the unit of the native token, without any one chain's symbol
 */
public record FamilyTraits(
    String name,
    Notation notation,
    Currency currency,
    Capabilities capabilities,
    FamilyTexts texts,
    Remedies remedies) {
  /** Returns the part that affects what a node shows and advises. */
  public ChainTraits forNode() {
    return new ChainTraits(
        Optional.of(name).filter(own -> !own.equals(ChainDescriptor.DEFAULT_FAMILY)),
        notation,
        currency.label(),
        capabilities,
        remedies);
  }
}
