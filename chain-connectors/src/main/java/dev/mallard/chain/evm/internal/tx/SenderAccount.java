package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.evm.TransactionSigner;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.Sign;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;

/** The account that signs and pays for transactions. All streams into one chain share it. */
public record SenderAccount(long chainId, TransactionSigner signer) {
  private static final int SCALAR_BYTES = 32;
  private static final int V_EVEN = 27;

  /**
   * A signed transaction, ready to be broadcast.
   *
   * @param raw the encoded transaction in hex, as {@code eth_sendRawTransaction} takes it
   */
  public record Signed(String raw, Hash32 hash, long nonce, Fees fees) {}

  public BridgeAddress address() {
    return signer.address();
  }

  /**
   * Signs an EIP-1559 transaction, or a legacy one if {@code isLegacy} is set. A legacy transaction
   * uses {@code feePerGas} as its gas price, and is bound to the chain id by EIP-155.
   */
  Signed sign(TransactionTemplate template, long nonce, Fees fees, boolean isLegacy)
      throws ChainUnavailableException {
    BigInteger number = BigInteger.valueOf(nonce);
    BigInteger gas = BigInteger.valueOf(template.gas());
    byte[] raw;
    if (isLegacy) {
      RawTransaction legacy =
          RawTransaction.createTransaction(
              number, fees.feePerGas(), gas, template.to(), template.value(), template.data());
      Sign.SignatureData signature = signature(TransactionEncoder.encode(legacy, chainId));
      raw =
          TransactionEncoder.encode(
              legacy, TransactionEncoder.createEip155SignatureData(signature, chainId));
    } else {
      RawTransaction typed =
          RawTransaction.createTransaction(
              chainId,
              number,
              gas,
              template.to(),
              template.value(),
              template.data(),
              fees.priorityFee(),
              fees.feePerGas());
      raw = TransactionEncoder.encode(typed, signature(TransactionEncoder.encode(typed)));
    }
    return new Signed(Numeric.toHexString(raw), Hash32.of(Hash.sha3(raw)), nonce, fees);
  }

  private Sign.SignatureData signature(byte[] transaction) throws ChainUnavailableException {
    Bytes compact = signer.sign(transaction);
    byte[] s = compact.slice(SCALAR_BYTES, SCALAR_BYTES).toArray();
    byte v = (byte) (V_EVEN + ((s[0] & 0x80) >>> 7));
    s[0] &= 0x7f;
    return new Sign.SignatureData(v, compact.slice(0, SCALAR_BYTES).toArray(), s);
  }
}
