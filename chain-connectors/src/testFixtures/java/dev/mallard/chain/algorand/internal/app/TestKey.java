package dev.mallard.chain.algorand.internal.app;

import dev.mallard.chain.TypedData;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.stake.BridgeAddress;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Sign;

/** A bridge key whose secret a test holds. */
public record TestKey(ECKeyPair pair, BridgeAddress address) {
  /** Returns keys that depend only on the name, in the order of a validator set. */
  public static List<TestKey> sorted(String name, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> of(name + i))
        .sorted(Comparator.comparing(TestKey::address))
        .toList();
  }

  public static TestKey of(String name) {
    ECKeyPair pair = ECKeyPair.create(TypedData.hash(name).toBytes());
    return new TestKey(pair, BridgeAddress.fromHex(Credentials.create(pair).getAddress()));
  }

  /** Signs the keccak256 hash of a text, in 64 bytes (EIP-2098). */
  public Bytes sign(byte[] text) {
    Sign.SignatureData signature = Sign.signMessage(text, pair);
    byte[] s = signature.getS().clone();
    s[0] = (byte) (s[0] | ((signature.getV()[0] - 27) << 7));
    return Bytes.concatenate(Bytes.wrap(signature.getR()), Bytes.wrap(s));
  }

  public Signer account() {
    return BridgeKeyAccount.signer(address, this::sign);
  }
}
