package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.certify.SignerRecovery;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.Optional;

/** Signatures that are not checked against what was signed. */
final class SchemeMutants {
  private SchemeMutants() {}

  static Mutant unbound() {
    return Replacing.ports((replica, ports) -> {
      SignerRecovery unbound = SchemeMutants::claimed;
      return Altered.of(ports, "scheme", unbound);
    });
  }

  private static Optional<BridgeAddress> claimed(Hash32 digest, Signature signature) {
    return Optional.of(BridgeAddress.of(signature.compact().toArrayUnsafe(), 0));
  }
}
