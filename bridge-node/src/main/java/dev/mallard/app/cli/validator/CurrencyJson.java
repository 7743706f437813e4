package dev.mallard.app.cli.validator;

import dev.mallard.family.chain.Currency;
import java.util.Optional;

/** The token in whose smallest unit a JSON report gives its amounts. */
record CurrencyJson(String symbol, int decimals) {
  /** Returns empty for amounts in wei, whose token has no known symbol. */
  static Optional<CurrencyJson> of(Currency currency) {
    return currency.equals(Currency.EVM)
        ? Optional.empty()
        : Optional.of(new CurrencyJson(currency.label(), currency.decimals()));
  }
}
