package dev.mallard.chain.cometbft;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** Lets a light client save the file {@code proven-block}. */
final class ProvenBlockSample {
  static final long HEIGHT = 4_500;

  private ProvenBlockSample() {}

  /** Writes the file into the folder given as the only argument. */
  public static void main(String[] args) throws Exception {
    FakeSource source = source();
    AtomicLong now = new AtomicLong(100);
    LightClient client = LightClientTest.client(Path.of(args[0]), now::get, 1, source, source);
    client.objection(source.head(now.get()));
    now.set(HEIGHT);
    client.objection(source.head(HEIGHT));
  }

  static FakeSource source() {
    return FakeSource.changing(1_000_000);
  }
}
