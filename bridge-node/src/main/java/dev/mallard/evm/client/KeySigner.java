package dev.mallard.evm.client;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.SignerAwayException;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.cometbft.AbciAccount;
import dev.mallard.chain.evm.TransactionSigner;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/** Signs the transactions of a key's account. */
public record KeySigner(BridgeSigner key) implements TransactionSigner, AbciAccount {
  @Override
  public BridgeAddress address() {
    return key.address();
  }

  @Override
  public Bytes sign(byte[] transaction) throws ChainUnavailableException {
    try {
      return key.sign(transaction).compact();
    } catch (SignerAwayException unreachable) {
      throw new ChainUnavailableException(String.valueOf(unreachable.getMessage()), unreachable);
    }
  }
}
