package dev.mallard.testnet.harness.contract;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.SetupChain;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Keys;
import org.web3j.utils.Numeric;

/** Stubs and recorded data of the places where chains keep their validators. */
public final class StakeStubs {
  public static final BridgeAddress SFC = BridgeAddress.fromHex("0xfc00face" + "0".repeat(32));
  public static final BridgeAddress STUB = BridgeAddress.fromHex("0x" + "77".repeat(20));
  public static final String CUSTOM = "--stake-module=" + STUB.toHex();

  /** Validators' keys. Their accounts have no funds, so they cannot send a transaction. */
  public static final List<ECKeyPair> VALIDATORS =
      List.of(ECKeyPair.create(BigInteger.valueOf(501)), ECKeyPair.create(BigInteger.valueOf(502)));

  private StakeStubs() {}

  /** Installs an SFC whose validators have 60 and 40 tokens, and returns its constants contract. */
  public static StubContract installSonic(SetupChain chain, Duration unbonding) throws IOException {
    StubContract sfc = StubContract.install(chain.rpc, SFC);
    sfc.answer("totalActiveStake", tokens(100));
    sfc.answer("constsAddress", Numeric.toBigInt(STUB.toHex()));
    sfc.answer("getEpochValidatorIDs", new Uint256(0), BigInteger.valueOf(32), ONE, ONE);
    for (int i = 0; i < VALIDATORS.size(); i++) {
      Uint256 id = new Uint256(i + 1L);
      sfc.answer("getValidatorID", new Address(address(i)), id.getValue());
      sfc.answer("getValidator", id, ZERO, tokens(i == 0 ? 60 : 40), Numeric.toBigInt(address(i)));
    }
    StubContract constants = StubContract.install(chain.rpc, STUB);
    constants.answer("withdrawalPeriodTime", seconds(unbonding));
    return constants;
  }

  /** Makes the SFC mark a validator's key as compromised. Until then, the stub answers zero. */
  public static void redirect(SetupChain chain, String validator) throws IOException {
    new StubContract(chain.rpc, SFC)
        .answer("getRedirection", new Address(validator), Numeric.toBigInt(STUB.toHex()));
  }

  public static JsonArray recordedBlocks() throws IOException {
    Path recorded = Path.of("../contracts-abi/src/test/recorded/goquorum-headers.json");
    return new JsonObject(Files.readString(recorded)).getJsonArray("blocks");
  }

  public static String address(int validator) {
    return "0x" + Keys.getAddress(VALIDATORS.get(validator));
  }

  public static BigInteger seconds(Duration time) {
    return BigInteger.valueOf(time.toSeconds());
  }
}
