package dev.mallard.testnet.scenarios.demo.workload;

import static java.math.BigInteger.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.Inbox;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.tx.ReadonlyTransactionManager;
import org.web3j.tx.gas.DefaultGasProvider;

final class DeliverCallTest {
  private static final String ANY = "0x" + "ab".repeat(20);

  private final Inbox inbox =
      Inbox.load(ANY, null, new ReadonlyTransactionManager(null, ANY), new DefaultGasProvider());

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 256})
  void decodesTheSourceAndEntryRangeOfADelivery(int count) {
    List<Inbox.Entry> entries =
        IntStream.range(5, 5 + count)
            .mapToObj(i ->
                new Inbox.Entry(
                    BigInteger.valueOf(i), ANY, ANY, ONE, ONE, ONE, ONE, new byte[i - 5]))
            .toList();
    var certificate = new Inbox.Certificate(ONE, ONE, new byte[32], new byte[1], new byte[64]);
    String input = inbox.deliver(BigInteger.TEN, entries, certificate).encodeFunctionCall();
    assertEquals(Optional.of(new DeliverCall(10, 5, 4 + count)), DeliverCall.decode(input));
  }

  @Test
  void anotherCallIsNotDecodedAsADelivery() {
    assertEquals(Optional.empty(), DeliverCall.decode(inbox.stream(ONE).encodeFunctionCall()));
  }
}
