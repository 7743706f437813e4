package dev.mallard.operations.evm.audit;

import dev.mallard.chain.TypedData;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * Checks the immutable variables whose values follow from the deployment. A modified constructor
 * could return a release's runtime code with other values, and several of them have no getter.
 */
final class DerivedImmutables {
  private DerivedImmutables() {}

  /**
   * Returns whether each such immutable has the value that the release's constructor would give it.
   */
  static boolean areCorrect(PinnedChain chain, BridgeAddress address, DeployedCode code)
      throws IOException {
    for (var variable : code.immutables().entrySet()) {
      Optional<String> expected = expectedHex(variable.getKey(), chain, address, code);
      if (expected.isPresent()
          && !Numeric.toBigInt(expected.get()).equals(Numeric.toBigInt(variable.getValue()))) {
        return false;
      }
    }
    return true;
  }

  private static Optional<String> expectedHex(
      String variable, PinnedChain chain, BridgeAddress address, DeployedCode code)
      throws IOException {
    ChainFile file = chain.file();
    return switch (variable) {
      case "source", "destination", "chain" -> Optional.of(Long.toHexString(file.id().value()));
      case "outbox" -> Optional.of(file.outbox().toHex());
      case "inbox" -> Optional.of(file.inbox().toHex());
      case "bridge" -> Optional.of(file.bridge().toHex());
      case "domain" -> Optional.of(TypedData.domain(file.id(), address).toHex());
      case "delaySeconds" ->
          Optional.of(chain.read(chain.registryReader().epochSecondsMin()).toString(16));
      case "bridgedCodeHash" -> Optional.of(Hash.sha3(tokenCreationCode(code)));
      case "bridgedCode" -> Optional.of(dataContract(address, tokenCreationCode(code)));
      default -> Optional.empty();
    };
  }

  private static String tokenCreationCode(DeployedCode bridge) throws IOException {
    return ContractBuild.find(bridge.contract().compilation(), "BridgedToken")
        .orElseThrow()
        .creation();
  }

  /**
   * Returns the address of the contract from which a TokenBridge of version 2 copies its future
   * tokens' creation code. It is a CREATE2 address, and so commits to that code.
   */
  private static String dataContract(BridgeAddress bridge, String token) {
    String length =
        Numeric.toHexStringNoPrefixZeroPadded(BigInteger.valueOf(token.length() / 2 + 1L), 4);
    // The constructor of TokenDirectory.sol builds the same creation code.
    byte[] creation = Numeric.hexStringToByteArray("61" + length + "80600a3d393df300" + token);
    return ContractUtils.generateCreate2ContractAddress(bridge.toHex(), new byte[32], creation);
  }
}
