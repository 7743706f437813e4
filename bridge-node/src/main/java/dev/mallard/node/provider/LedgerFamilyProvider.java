package dev.mallard.node.provider;

import dev.mallard.chain.spi.ChainSettings;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.ConnectorProvider;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Provides the {@code ledger} chain family: a {@link LedgerChain} on any installed kind of ledger.
 */
public final class LedgerFamilyProvider implements ConnectorProvider {
  private static final String LEDGER = "ledger";

  @Override
  public String family() {
    return LEDGER;
  }

  @Override
  public Set<String> keys() {
    return Set.of(LEDGER);
  }

  @Override
  public Set<String> secretKeys() {
    return keys();
  }

  @Override
  public String foreignKeyRemedy() {
    return "remove it: a chain with chain.ledger has no contracts";
  }

  @Override
  public Optional<ConfiguredChain> configure(ChainSettings settings) {
    try {
      return Optional.of(
          new LedgerChain(Ledgers.parse(settings.value(LEDGER).orElse("").toString())));
    } catch (IOException invalid) {
      settings.note(LEDGER, String.valueOf(invalid.getMessage()));
      return Optional.empty();
    }
  }
}
