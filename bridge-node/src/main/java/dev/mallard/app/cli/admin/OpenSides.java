package dev.mallard.app.cli.admin;

import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.connect.Comparison;
import dev.mallard.family.connect.ConnectionSide;
import dev.mallard.family.register.TokenAdmin;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** One account's connections to chains of any family, closed together. */
final class OpenSides implements AutoCloseable {
  private final AccountKey key;
  private final Map<RsmId, ConnectionSide> sides = new HashMap<>();

  OpenSides(AccountKey key) {
    this.key = key;
  }

  TokenAdmin tokens(ChainDescriptor file) throws IOException {
    return side(file).tokens();
  }

  /** Fails if either chain has registered other contracts or validators than the other's own. */
  void requireRightBindings(ChainDescriptor one, ChainDescriptor other) throws IOException {
    Comparison.requireNoError(Comparison.compareBindings(side(one).view(), side(other).view()));
  }

  private ConnectionSide side(ChainDescriptor file) throws IOException {
    ConnectionSide side = sides.get(file.id());
    if (side == null) {
      side = Families.of(file).connections().open(file, key);
      sides.put(file.id(), side);
    }
    return side;
  }

  @Override
  public void close() {
    sides.values().forEach(ConnectionSide::close);
  }
}
