package dev.mallard.family.token;

import dev.mallard.family.chain.ChainDescriptor;
import java.io.IOException;

/** A family's operations for reading the tokens of a chain. */
public interface Tokens {
  /** Connects to a chain's token bridge. */
  TokenView open(ChainDescriptor chain) throws IOException;
}
