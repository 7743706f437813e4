package dev.mallard.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import java.util.HexFormat;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.web3j.crypto.MnemonicUtils;

final class Arc52WalletTest {
  @ParameterizedTest
  @CsvFileSource(resources = "arc52.csv")
  void derivesAndSignsAsTheFoundationsLibraryDoes(
      String entropy, long account, long index, String publicKey, String signature) {
    Ed25519Key key =
        AlgorandMnemonic.keys(MnemonicUtils.generateMnemonic(HexFormat.of().parseHex(entropy)))
            .skip(account * Arc52Wallet.NUMBERS_SEARCHED + index)
            .findFirst()
            .orElseThrow();
    assertEquals(publicKey, key.publicKey().toUnprefixedHexString());
    assertEquals(signature, key.sign(Bytes.of('T', 'X')).toUnprefixedHexString());
  }

  /**
   * The expected address comes from the source code of the Pera wallet, which states that its iOS
   * and Android apps derive it.
   */
  @Test
  void derivesPerasAddress() {
    Ed25519Key key =
        AlgorandMnemonic.keys(
                "champion say kitchen sock defense example mesh body sample artwork warfare canvas item"
                    + " recall cheese total floor cycle such asthma okay immense lake street")
            .findFirst()
            .orElseThrow();
    assertEquals(
        "RP35URKAEVP6PA3WIJGDGA3FZKNV76E7Y2QZPEJ4TDLV72T326B3IOFX7A",
        new Address(key.publicKey()).toString());
  }

  @Test
  void anExpandedKeySignsAsItsSeedDoes() {
    Bytes32 seed = Bytes32.repeat((byte) 7);
    Ed25519Key key = new Ed25519Key(seed.toArray());
    MsgpackMap transaction = MsgpackMap.EMPTY.withBytes("note", seed);
    assertEquals(
        new Ed25519Signer(seed).sign(transaction).encoded(),
        new Ed25519Signer(key.publicKey(), key::sign).sign(transaction).encoded());
  }
}
