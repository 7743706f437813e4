package dev.mallard.chain.algorand.internal.transactions.calls;

import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.LogicSignature;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.stake.BridgeAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** The account that a bridge key controls through a logic signature ([AVM-1]). */
public final class BridgeKeyAccount {
  private static final Bytes PROGRAM_PREFIX = CompiledApp.logicSignature("keyAccountPrefix");
  private static final Bytes PROGRAM_SUFFIX = CompiledApp.logicSignature("keyAccountSuffix");
  private static final Bytes TEXT_PREFIX =
      Bytes.wrap("MallardTx".getBytes(StandardCharsets.US_ASCII));

  /**
   * The program's opcode budget. It recovers one public key, which costs 2,000, and computes two
   * hashes, which cost 130 each.
   */
  private static final int BUDGET = 2_300;

  private BridgeKeyAccount() {}

  public static Address address(BridgeAddress key) {
    return Address.ofProgram(program(key));
  }

  /**
   * Returns the account's signer.
   *
   * @param sign signs the keccak256 hash of a text with the key, in 64 bytes (EIP-2098); its
   *     exceptions reach the caller that signs a group
   */
  public static Signer signer(BridgeAddress key, Function<byte[], Bytes> sign) {
    return LogicSignature.signing(
        program(key),
        BUDGET,
        id -> List.of(sign.apply(Bytes.concatenate(TEXT_PREFIX, id.bytes()).toArray())));
  }

  private static Bytes program(BridgeAddress key) {
    return Bytes.concatenate(PROGRAM_PREFIX, Bytes.wrap(key.toBytes()), PROGRAM_SUFFIX);
  }
}
