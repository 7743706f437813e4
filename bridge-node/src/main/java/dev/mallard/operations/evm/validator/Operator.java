package dev.mallard.operations.evm.validator;

import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.EvmCall;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** The account that the StakeRegistry sees as a bridge key's owner, and the way to act as it. */
public interface Operator {
  /** Returns the wallet that signs and pays for the transactions. */
  Wallet wallet();

  /** Returns the address from which calls reach the registry. */
  BridgeAddress address();

  /** Returns the steps that must precede the wallet's first call of the registry. */
  List<Step> planSetup();

  /** Returns the operator's stake in a stake module, or empty if the module does not answer. */
  Optional<BigInteger> stakeIn(StakeModule module) throws IOException;

  /** Returns a call of the registry with the given value in wei. */
  EvmCall transaction(EncodedCall call, BigInteger value);

  /** A wallet that calls the registry itself. */
  record Direct(Wallet wallet) implements Operator {
    @Override
    public BridgeAddress address() {
      return BridgeAddress.fromHex(wallet.address());
    }

    @Override
    public List<Step> planSetup() {
      return List.of();
    }

    @Override
    public Optional<BigInteger> stakeIn(StakeModule module) throws IOException {
      return module.stakeOf(wallet.address());
    }

    @Override
    public EvmCall transaction(EncodedCall call, BigInteger value) {
      return wallet.transaction(call, value);
    }
  }
}
