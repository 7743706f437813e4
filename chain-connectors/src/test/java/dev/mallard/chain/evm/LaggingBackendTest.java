package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an RPC URL whose load balancer has backends that lag behind the chain. */
final class LaggingBackendTest {

  @Test
  void aMinedDeliveryIsNotReportedDroppedWhenOneBackendLacksItsBlock(@TempDir Path folder)
      throws Exception {
    try (Anvil anvil = Anvil.start(folder, 7001);
        MisbehavingRpc balancer = MisbehavingRpc.inFrontOf(anvil)) {
      TestBridge bridge = new TestBridge(anvil);
      try (ChainConnector chain = bridge.connector(balancer.url())) {
        DeliverySubmitter submitter = chain.submitter(bridge.incoming());
        String before = RpcCall.quantity(anvil.blockNumber());
        Submission.Sent sent =
            assertInstanceOf(Submission.Sent.class, submitter.submit(bridge.delivery(1, 1)));
        anvil.mine(1);
        AtomicBoolean isLagging = new AtomicBoolean(true);
        balancer.inject((method, params, response) -> {
          if (method.equals("eth_blockNumber") && isLagging.get()) {
            response.put("result", before);
          } else if (method.equals("eth_getTransactionByHash") && isLagging.getAndSet(false)) {
            response.putNull("result");
          }
        });
        assertInstanceOf(SubmissionStatus.Mined.class, submitter.check(sent));
      }
    }
  }
}
