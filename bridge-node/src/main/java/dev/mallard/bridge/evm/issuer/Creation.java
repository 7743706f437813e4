package dev.mallard.bridge.evm.issuer;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import dev.mallard.bridge.evm.audit.ConstructorArguments;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.code.ContractBuild;
import dev.mallard.bridge.evm.code.DeployedCode;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;
import org.web3j.abi.datatypes.Event;

/**
 * The proof that a release's constructor has created a route's contract or a gas pool. Runtime code
 * is no such proof: another constructor can return it, and leave a payout or a link in storage.
 *
 * @param creator the sender of the creation transaction, which gets no role from sending it
 * @param firstOwner the issuer or sponsor that the constructor has set
 */
public record Creation(BridgeAddress creator, BridgeAddress firstOwner) {
  private static final int WORD_DIGITS = 64;

  /** Proves a route contract's creation, or throws a {@link Refusal}. */
  public static Creation of(RouteEnd end) throws IOException {
    return prove(end.chain(), end.address(), "TokenRoute", TokenRoute.ROLESSET_EVENT, "route");
  }

  /** Proves a pool's creation, or throws a {@link Refusal}. */
  public static Creation of(PoolEnd pool) throws IOException {
    return prove(pool.chain(), pool.address(), "GasPool", GasPool.SPONSORSET_EVENT, "gas-pool");
  }

  private static Creation prove(
      DeployedChain chain, BridgeAddress address, String name, Event event, String command)
      throws IOException {
    for (DeployedCode code : ContractBuild.identify(chain.chain().code(address.toHex()), name)) {
      Optional<ConstructorArguments.Sent> sent =
          ConstructorArguments.findTransaction(chain, address, code, event);
      if (sent.isPresent()) {
        // Both constructors take the owner as their second argument.
        int end = 2 * WORD_DIGITS;
        String owner = sent.get().arguments().substring(end - 2 * BridgeAddress.ADDRESS_BYTES, end);
        return new Creation(sent.get().creator(), BridgeAddress.fromHex("0x" + owner));
      }
    }
    // A modified constructor can omit the log, so an RPC without history looks the same.
    throw new Refusal(
        ("the creation of " + Eip55.checksummed(address) + " on " + chainLabel(chain.id()))
            + (" is not proven: " + chain.rpcLabel())
            + " has no transaction that created it directly from a release's code, so its storage may hide a payout or a link."
            + " If you know that `mallard "
            + command
            + " deploy` created it, use an RPC that keeps all blocks and logs, and check deployment-block."
            + " Otherwise give it no rights or funds, and remove any listing with `mallard "
            + (command + " unlist " + address.toHex() + " --at " + chain.id() + "`"));
  }

  /** Says who created the contract, and who first had the role. */
  String describe(String role) {
    return ("created by " + Eip55.checksummed(creator))
        + (", with the first " + role + " " + Eip55.checksummed(firstOwner));
  }

  /** Says that another account has had the role, in which it could make permanent links. */
  String describeHandOver(String contract, String role) {
    return (contract + " was handed over: its first " + role + " was ")
        + (Eip55.checksummed(firstOwner) + ", which may have made its links");
  }
}
