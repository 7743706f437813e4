package dev.mallard.bridge.evm.stake;

import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Creation;
import dev.mallard.bridge.family.model.guide.StakeSource;
import dev.mallard.contracts.SonicStake;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint256;

/** Sonic's staking contract, the SFC. A validator is named by the account of its self-stake. */
record SonicSource(ChainClient chain) implements Source {
  private static final BridgeAddress SFC = BridgeAddress.fromHex("0xfc00face" + "0".repeat(32));

  /** The contract through which its owner can replace the code of any contract on the chain. */
  private static final BridgeAddress NODE_DRIVER_AUTH =
      BridgeAddress.fromHex("0xd100ae" + "0".repeat(34));

  private static final int SAMPLES = 3;

  /** The position of the self-stake's account among a validator's fields. */
  private static final int AUTH = 2;

  /** Returns the source if the chain has an SFC contract. */
  static Optional<Source> detect(ChainClient chain) throws IOException {
    return ViewResult.call(chain, SFC, "totalActiveStake").map(stake -> new SonicSource(chain));
  }

  @Override
  public StakeSource kind() {
    return StakeSource.SONIC_SFC;
  }

  @Override
  public String controllers() throws IOException {
    return "the owners of the SFC ("
        + owner(SFC)
        + ") and of NodeDriverAuth ("
        + owner(NODE_DRIVER_AUTH)
        + "), each of whom can replace the SFC's code, and the holders of the chain's stake, who"
        + " delegate it";
  }

  private String owner(BridgeAddress contract) throws IOException {
    Optional<ViewResult> owner = ViewResult.call(chain, contract, "owner");
    return owner.isEmpty() ? "unknown" : owner.get().address(0).toHex();
  }

  @Override
  public Optional<Duration> unbonding() throws IOException {
    Optional<ViewResult> constants = ViewResult.call(chain, SFC, "constsAddress");
    return constants.isEmpty()
        ? Optional.empty()
        : ViewResult.call(chain, constants.get().address(0), "withdrawalPeriodTime")
            .flatMap(ViewResult::asDuration);
  }

  @Override
  public List<BridgeAddress> sampleValidators() throws IOException {
    Optional<BigInteger> epoch =
        ViewResult.call(chain, SFC, "currentEpoch").flatMap(ViewResult::asNumber);
    Optional<ViewResult> result =
        epoch.isEmpty()
            ? Optional.empty()
            : ViewResult.call(chain, SFC, "getEpochValidatorIDs", new Uint256(epoch.get()));
    if (result.isEmpty()) {
      return List.of();
    }
    ViewResult ids = result.get().follow(0);
    List<BridgeAddress> validators = new ArrayList<>();
    for (int i = 1; i <= ids.number(0).min(BigInteger.valueOf(SAMPLES)).intValueExact(); i++) {
      Optional<ViewResult> validator =
          ViewResult.call(chain, SFC, "getValidator", new Uint256(ids.number(i)));
      if (validator.isPresent()) {
        validators.add(validator.get().address(AUTH));
      }
    }
    return List.copyOf(validators);
  }

  /** Returns where the SFC pays a validator whose key it marks as compromised. */
  Optional<BridgeAddress> redirectionOf(BridgeAddress validator) throws IOException {
    Optional<ViewResult> result =
        ViewResult.call(chain, SFC, "getRedirection", new Address(validator.toHex()));
    return result.isEmpty()
        ? Optional.empty()
        : Optional.of(result.get().address(0)).filter(to -> !to.equals(BridgeAddress.ZERO));
  }

  @Override
  public Optional<Creation> adapter() {
    return Optional.of(new Creation("SonicStake", SonicStake.BINARY, List::of));
  }
}
