package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import java.util.Arrays;
import java.util.HexFormat;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class RegistryResponsePropertyTest {

  @Property(tries = 2000)
  void aCorruptResponseDecodesOrCausesAnEndpointFault(
      @ForAll @IntRange(min = 0, max = 700) int offset,
      @ForAll byte damage,
      @ForAll @IntRange(min = 0, max = 900) int length) {
    byte[] bytes = HexFormat.of().parseHex(EncodedRegistry.encoded(Registries.bft(40, 30)));
    bytes[offset % bytes.length] ^= damage;
    byte[] truncated = Arrays.copyOf(bytes, Math.min(length, bytes.length));
    try {
      var decoded =
          new StakeRegistryReader(BridgeAddress.ZERO)
              .registry(new RsmId(1), new Epoch(1))
              .decoder()
              .from(new AbiReader(truncated));
      assertTrue(decoded.table().size() <= truncated.length / 32);
    } catch (EndpointFaultException refused) {
      assertTrue(refused.getMessage() != null);
    }
  }
}
