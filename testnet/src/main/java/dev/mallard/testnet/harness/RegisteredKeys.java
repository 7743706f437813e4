package dev.mallard.testnet.harness;

import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.model.connect.Candidates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Names the validators of a local chain, on which no third party can register. */
public final class RegisteredKeys {
  private RegisteredKeys() {}

  /** Returns an {@code --admit} option for each candidate, or none once the chain has an epoch. */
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
