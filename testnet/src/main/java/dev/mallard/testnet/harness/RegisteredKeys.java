package dev.mallard.testnet.harness;

import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.model.connect.Candidates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Lists the keys that have registered as validators of a local chain. All of them can be admitted,
 * because no third party can register on a local chain.
 */
public final class RegisteredKeys {
  private RegisteredKeys() {}

  /**
   * Returns an {@code --admit} option of {@code mallard connect} for each key that has registered
   * for the chain's first validator set. Returns none once the first epoch has begun.
   */
  public static List<String> admitOptions(Path chainFile) throws IOException {
    try (Chains chains = new Chains(Access.COMMAND)) {
      Candidates candidates =
          chains.open(Families.read(chainFile)).registry().candidates(Set.of(), Set.of());
      return candidates.included().stream()
          .map(candidate -> "--admit=" + candidates.chain() + "=" + candidate.key().toHex())
          .toList();
    }
  }
}
