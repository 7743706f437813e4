package dev.mallard.family.price;

import dev.mallard.family.Deployment;
import java.io.IOException;

/** A family's operations for the price of messages. */
@FunctionalInterface
public interface Prices {
  /** Returns the prices of a checked deployment. They can be read while its view is open. */
  PriceView read(Deployment chain) throws IOException;
}
