package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.audit.ConstructorArguments;
import dev.mallard.operations.evm.audit.ConstructorArguments.Gap;
import dev.mallard.operations.evm.audit.ConstructorArguments.Search;
import dev.mallard.operations.evm.audit.ConstructorArguments.Sent;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Event;

/**
 * The proof that a release's constructor has created a token route's contract or a gas pool.
 * Matching runtime code is no such proof: another constructor can return the same code, after
 * storing a fake payout or a trusted contract on another chain.
 *
 * @param creator the sender of the creation transaction, which gets no role from sending it
 * @param firstOwner the issuer or sponsor that the constructor has set
 */
public record Creation(BridgeAddress creator, BridgeAddress firstOwner) {
  private static final int WORD_DIGITS = 64;
  private static final String USE_ARCHIVE =
      "use an RPC that keeps all blocks and logs, and check deployment-block";

  /** Proves a route contract's creation, or throws a {@link Refusal}. */
  public static Creation of(RouteEnd end) throws IOException {
    return Subject.of(end).prove();
  }

  /** Proves a pool's creation, or throws a {@link Refusal}. */
  public static Creation of(PoolEnd pool) throws IOException {
    return Subject.of(pool).prove();
  }

  /**
   * Returns the proof that a release's constructor has created a route's contract. Without a proof,
   * it returns empty and adds the reason to {@code findings}.
   */
  static Optional<Creation> check(RouteEnd end, List<Finding> findings) {
    return Subject.of(end).check(findings);
  }

  /**
   * Returns the proof that a release's constructor has created a gas pool. Without a proof, it
   * returns empty and adds the reason to {@code findings}.
   */
  static Optional<Creation> check(PoolEnd pool, List<Finding> findings) {
    return Subject.of(pool).check(findings);
  }

  private static Creation from(Sent sent) {
    // Both constructors take the owner as their second argument.
    int end = 2 * WORD_DIGITS;
    String owner = sent.arguments().substring(end - 2 * BridgeAddress.ADDRESS_BYTES, end);
    return new Creation(sent.creator(), BridgeAddress.fromHex("0x" + owner));
  }

  /** A contract, with the event that its constructor emits and the command that deploys it. */
  private record Subject(
      DeployedChain chain, BridgeAddress address, String name, Event event, String command) {
    static Subject of(RouteEnd end) {
      return new Subject(
          end.chain(), end.address(), "TokenRoute", TokenRoute.ROLESSET_EVENT, "route");
    }

    static Subject of(PoolEnd pool) {
      return new Subject(
          pool.chain(), pool.address(), "GasPool", GasPool.SPONSORSET_EVENT, "gas-pool");
    }

    Creation prove() throws IOException {
      return switch (search()) {
        case Sent sent -> from(sent);
        case Gap gap -> throw new Refusal(describeUnproven(gap));
      };
    }

    Optional<Creation> check(List<Finding> findings) {
      String unverified = label() + " could not be verified: ";
      try {
        switch (search()) {
          case Sent sent -> {
            return Optional.of(from(sent));
          }
          case Gap gap when gap == Gap.OTHER_CODE ->
              findings.add(AuditCode.CREATION.error(describeUnproven(gap)));
          case Gap gap -> findings.add(AuditCode.CREATION.unverified(unverified + explain(gap)));
        }
      } catch (IOException failure) {
        findings.add(
            AuditCode.CREATION.unverified(unverified + failure.getMessage() + ";", USE_ARCHIVE));
      }
      return Optional.empty();
    }

    private Search search() throws IOException {
      Search search = Gap.NO_LOG;
      for (DeployedCode code : ContractBuild.identify(chain.chain().code(address.toHex()), name)) {
        search = ConstructorArguments.findTransaction(chain, address, code, event);
        if (search instanceof Sent) {
          break;
        }
      }
      return search;
    }

    private String label() {
      return "the creation of " + Eip55.checksummed(address) + " on " + chainLabel(chain.id());
    }

    private String describeUnproven(Gap gap) {
      return label() + " is not proven: " + explain(gap);
    }

    /**
     * Explains why a creation is not proven, and what to do. A modified constructor can omit its
     * log, which looks the same as an RPC that has pruned old logs, so the advice covers both.
     */
    private String explain(Gap gap) {
      String reason =
          switch (gap) {
            case NO_LOG -> chain.rpcLabel() + " has no log of it";
            case NO_TRANSACTION ->
                chain.rpcLabel() + " does not return the transaction of its oldest log";
            case NO_CREATION ->
                "its oldest log in " + chain.rpcLabel() + " is from a later call or from a factory";
            case OTHER_CODE -> "its transaction created it from other code than a release's";
          };
      return (reason + ". Its storage may hide a payout or a link. ")
          + (gap == Gap.OTHER_CODE
              ? "Give"
              : "If you know that `mallard "
                  + command
                  + " deploy` created it, "
                  + USE_ARCHIVE
                  + ". Otherwise give")
          + " it no rights or funds, and remove any listing with `mallard "
          + (command + " unlist " + address.toHex() + " --at " + chain.id() + "`");
    }
  }

  /** Says who created the contract, and who first had the role. */
  String describe(String role) {
    return ("created by " + Eip55.checksummed(creator))
        + (", with the first " + role + " " + Eip55.checksummed(firstOwner));
  }

  /**
   * Returns a warning that another account first had the role, and so may have permanently linked
   * the contract with contracts on other chains.
   */
  String describeHandOver(String contract, String role) {
    return (contract + " was handed over: its first " + role + " was ")
        + (Eip55.checksummed(firstOwner) + ", which may have made its links");
  }
}
