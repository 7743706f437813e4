package dev.mallard.operations.algorand.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.keys.RekeyedAccount;
import dev.mallard.keys.StoredKey;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class AlgorandWalletTest {
  private static final Address ACCOUNT = new Address(Bytes32.repeat((byte) 7));

  static Stream<StoredKey> keys() {
    byte[] secret = Bytes32.repeat((byte) 1).toArray();
    return Stream.of(new Ed25519Key(secret), BridgeKey.of(SignatureSchemes.fastest(), secret));
  }

  /** Returns a wallet for the key. The tests never make it contact its algod. */
  private static AlgorandWallet wallet(AccountKey key) {
    return AlgorandWallet.of(new Algod(URI.create("http://127.0.0.1:1"), ""), Bytes32.ZERO, key);
  }

  @ParameterizedTest
  @MethodSource("keys")
  void aRekeyedAccountNamesItsAuthorizerAndSignsNoDraft(StoredKey key) {
    Signer own = AlgorandWallet.signerOf(key);
    Signer rekeyed = AlgorandWallet.signerOf(new RekeyedAccount(ACCOUNT.toString(), key));
    MsgpackMap fields = MsgpackMap.EMPTY.with("amt", 1);
    Bytes32 authorizer = own.address().bytes();

    assertEquals(ACCOUNT, rekeyed.address());
    assertEquals(
        own.sign(fields).withFixedBytes("sgnr", authorizer).encoded(),
        rekeyed.sign(fields).encoded());
    assertEquals(
        MsgpackMap.EMPTY.with("txn", fields).withFixedBytes("sgnr", authorizer).encoded(),
        rekeyed.unsigned(fields).encoded());
    assertEquals(own.sign(fields).encoded(), own.signingFor(own.address()).sign(fields).encoded());
  }

  @ParameterizedTest
  @MethodSource("keys")
  void signsOnlyAsTheAuthorizerThatAlgodNames(StoredKey key) {
    AlgorandWallet own = wallet(key);
    AlgorandWallet rekeyed = wallet(new RekeyedAccount(ACCOUNT.toString(), key));
    Account plain = new Account(1, 0, 0);
    Account toOther = new Account(1, 0, 0, Optional.of(Address.ofApplication(1)));

    assertEquals(Optional.empty(), own.signingObstacle(plain));
    assertEquals(
        Optional.empty(),
        rekeyed.signingObstacle(new Account(1, 0, 0, Optional.of(own.address()))));
    assertTrue(rekeyed.signingObstacle(plain).orElseThrow().contains("is not rekeyed"));
    assertTrue(rekeyed.signingObstacle(toOther).orElseThrow().contains("was rekeyed to"));
    assertTrue(own.signingObstacle(toOther).orElseThrow().endsWith("--account " + own.address()));
  }
}
