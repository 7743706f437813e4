package dev.mallard.picsou.internal.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.limit.TokenBucket;
import dev.mallard.picsou.internal.net.flow.InboundWork;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.PeerMessages;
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
