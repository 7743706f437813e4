package dev.mallard.operations.flow.validator;

import dev.mallard.operations.family.chain.Currency;
import java.util.Optional;

/** The token in whose smallest unit a JSON report gives its amounts. */
record CurrencyJson(String symbol, int decimals) {
  /** Returns empty for amounts in wei, which is the default unit. */
  static Optional<CurrencyJson> of(Currency currency) {
    return currency.decimals() == Currency.EVM.decimals()
        ? Optional.empty()
        : Optional.of(new CurrencyJson(currency.label(), currency.decimals()));
  }
}
