package dev.mallard.picsou.internal.host;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import io.vertx.core.Vertx;
import java.util.Optional;

/** Lets benchmarks place an embedded replica on an emulated host, and vary its parameters. */
public interface Instruments extends NetworkHooks {
  /** Changes nothing. */
  Instruments NONE = new Instruments() {};

  /** Returns the event loops to use in place of the replica's own. The replica leaves them open. */
  default Optional<Vertx> vertx() {
    return Optional.empty();
  }

  /** Returns the protocol's parameters, given the default ones. */
  default C3bParameters parameters(C3bParameters defaults) {
    return defaults;
  }
}
