package dev.mallard.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.limit.TokenBucket;
import dev.mallard.net.flow.InboundWork;
import dev.mallard.net.flow.NetLimits;
import dev.mallard.wire.MessageSize;
import dev.mallard.wire.PeerMessage;
import dev.mallard.wire.PeerMessages;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

class ConnectorRateTest {
  @Test
  void aPeerThatSendsConnectorMessagesAt150MegabytesASecondIsNeverThrottled() {
    PeerMessage message = new PeerMessage.ConnectorMessage(Bytes.wrap(new byte[1_500_000]));
    int work = InboundWork.of(List.of(message), MessageSize.bytes(message));
    NetLimits.Inbound limits = NetLimits.defaults().inbound();
    TokenBucket rate = new TokenBucket(limits.perSecond(), limits.burst(), 0);

    for (int millis = 0; millis < 600_000; millis += 10) {
      assertEquals(0, rate.reserveNanos(work, TimeUnit.MILLISECONDS.toNanos(millis)));
    }
  }

  @Test
  void unsignedPeersMaySendBundlesAt150MegabytesASecond() {
    PeerMessage bundle = new PeerMessages(1).bundle(1, 1_500_000);
    int work = InboundWork.of(List.of(bundle), MessageSize.bytes(bundle));

    assertTrue(100 * work < NetLimits.defaults().forUnsigned().inbound().perSecond());
  }
}
