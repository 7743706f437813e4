package dev.mallard.testnet.campaign.node;

import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.RemoteKey;
import dev.mallard.testnet.campaign.schedule.Fault;
import java.io.IOException;
import java.net.URI;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A simulated remote signer that has the schedule's faults. The node reaches it through the
 * production client, {@link RemoteKey}.
 */
record ModelSigner(CampaignNode node, CampaignWorld world)
    implements RemoteKey.Transport, RemoteKey.Timer {
  private static final URI URL = URI.create("http://signer.invalid");
  private static final int LATENCY_MILLIS = 2;
  private static final int SLOW_MILLIS_MAX = 1_000;

  /**
   * Returns a new client of this signer. Its calls block in virtual time, so they must run on one
   * of the simulated threads of {@code Fibers}.
   */
  RemoteKey open() {
    return new RemoteKey(
        URL, node.name(), node.key().address(), CampaignWorld.SIGNATURES, this, this);
  }

  @Override
  public void requireListed(String keyId) throws IOException {
    if (!keyId.equals(node.name())) {
      throw new IOException("unknown key");
    }
  }

  @Override
  public String post(String path, String json) throws IOException {
    world.fibers().sleep(LATENCY_MILLIS);
    long now = world.time().now();
    Optional<Fault> active =
        world.schedule().during(now, now, it -> node.has(it, Fault.Part.SIGNER)).findFirst();
    if (active.isEmpty()) {
      return sign(node.key(), json);
    }
    Fault fault = active.get();
    return switch (fault.mode()) {
      case LAG -> {
        world.fibers().sleep(fault.variant(SLOW_MILLIS_MAX));
        yield sign(node.key(), json);
      }
      case STALL -> {
        world.fibers().sleep(RemoteKey.DEFAULT_TIMEOUT.toMillis());
        throw new IOException("no complete response");
      }
      case ERROR ->
          throw new IOException(
              fault.variant(2) == 0 ? "connection refused" : "responded with status 500");
      case WRONG ->
          fault.variant(2) == 0 ? sign(CampaignWorld.key(1 - node.side(), 0), json) : "<html>";
    };
  }

  private static String sign(BridgeKey key, String json) {
    byte[] data = HexFormat.of().parseHex(json, json.indexOf("0x") + 2, json.lastIndexOf('"'));
    return key.sign(data).compact().toHexString() + "1b";
  }

  @Override
  public long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(world.time().now());
  }

  @Override
  public void pause(long nanos) {
    world.fibers().sleep(Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos)));
  }
}
