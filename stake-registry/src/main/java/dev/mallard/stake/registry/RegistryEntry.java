package dev.mallard.stake.registry;

import dev.mallard.stake.Validator;
import java.util.Optional;

/**
 * A validator and the network endpoint of its bridge node.
 *
 * @param validator the member of the validator set
 * @param endpoint the text that the validator registered, at most {@link
 *     Endpoint#ENDPOINT_CHARS_MAX} characters. On a chain each validator sets its own endpoint, so
 *     the text can be an invalid address. An invalid address harms only the validator that set it
 */
public record RegistryEntry(Validator validator, String endpoint) {

  public RegistryEntry {
    if (endpoint.length() > Endpoint.ENDPOINT_CHARS_MAX) {
      throw new IllegalArgumentException(
          "an endpoint must have at most "
              + Endpoint.ENDPOINT_CHARS_MAX
              + " characters, got "
              + endpoint.length());
    }
  }

  /** Returns a copy of this entry with the given validator index. */
  RegistryEntry withIndex(int index) {
    return new RegistryEntry(new Validator(index, validator.key(), validator.stake()), endpoint);
  }

  /** Returns the parsed endpoint, or empty if the registered text is not a valid address. */
  public Optional<Endpoint> address() {
    return Endpoint.parse(endpoint);
  }
}
