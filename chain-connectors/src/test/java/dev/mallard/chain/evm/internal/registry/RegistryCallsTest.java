package dev.mallard.chain.evm.internal.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.MisbehavingRpc;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.tx.NonceQueue;
import dev.mallard.chain.evm.internal.tx.SenderAccount;
import dev.mallard.stake.RsmId;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a gas estimate tells a contract's rejection from an endpoint's missing state. */
final class RegistryCallsTest {
  private static final RsmId CHAIN = new RsmId(7001);

  @AutoClose private Anvil anvil;
  @AutoClose private MisbehavingRpc preferred;
  @AutoClose private MisbehavingRpc backup;
  private RegistryCalls calls;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, CHAIN.value());
    anvil.fund(TestBridge.KEY.getAddress());
    preferred = MisbehavingRpc.inFrontOf(anvil);
    backup = MisbehavingRpc.inFrontOf(anvil);
    ChainProfile profile = ChainProfile.NONE;
    RpcPool pool = RpcPool.of(CHAIN, List.of(preferred.url(), backup.url()), profile);
    SenderAccount account = new SenderAccount(CHAIN.value(), new CredentialsSigner(TestBridge.KEY));
    NonceQueue queue =
        new NonceQueue(pool, account, profile.fees(12_000_000), profile, InstantSource.system());
    calls = new RegistryCalls(pool, TestBridge.OTHER_ADDRESS, account.address(), queue);
  }

  @Test
  void anEndpointThatLacksTheStateIsPassedOver() throws Exception {
    preferred.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas")) {
        response.putNull("result");
      }
    });
    assertEquals(OptionalLong.of(21_000), calls.estimateGas("0x"));
  }

  @Test
  void aRevertIsARejectionWhateverItsText() throws Exception {
    preferred.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas")) {
        response.putObject("error").put("message", "execution reverted: validator not found");
      }
    });
    assertEquals(OptionalLong.empty(), calls.estimateGas("0x"));
  }
}
