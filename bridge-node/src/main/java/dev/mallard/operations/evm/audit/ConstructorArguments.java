package dev.mallard.operations.evm.audit;

import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.contracts.StakeAdapterReader;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Event;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint8;
import org.web3j.crypto.ContractUtils;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Recovers the arguments with which a contract was created. Most can be read from its code or
 * storage. The initial holders of roles and the initial QBFT block headers cannot, so they are read
 * from the creation transaction.
 */
public final class ConstructorArguments {
  private ConstructorArguments() {}

  /** The result of a search for the transaction that created a contract. */
  public sealed interface Search {}

  /** The sender of a creation transaction, and its arguments in hex without a prefix. */
  public record Sent(BridgeAddress creator, String arguments) implements Search {}

  /** The reasons why no transaction is found that created the contract from a release's code. */
  public enum Gap implements Search {
    NO_LOG,
    NO_TRANSACTION,
    /**
     * The contract's oldest log comes from a call, not from a creation. Either a factory created
     * the contract, or the RPC has pruned the older logs.
     */
    NO_CREATION,
    /**
     * The creation transaction was found, but it has other code than the release. Using another RPC
     * cannot change this result.
     */
    OTHER_CODE
  }

  /**
   * Returns the ABI-encoded arguments, in hex without a prefix.
   *
   * @throws IOException if they are only in a transaction that the RPC does not return
   */
  public static String read(DeployedChain chain, BridgeAddress address, DeployedCode code)
      throws IOException {
    ContractViews newest = ContractViews.latest(chain.chain());
    StakeAdapterReader adapter = new StakeAdapterReader(address);
    return switch (code.contract().name()) {
      case "BridgedToken", "CosmosStaking", "ValidatorAccount" -> "";
      case "Outbox", "Inbox", "TokenBridge" ->
          fromTransaction(chain, address, code, Outbox.GUARDIANCHANGED_EVENT);
      case "QbftHeaderStake" ->
          fromTransaction(chain, address, code, QbftHeaderStake.LISTRECORDED_EVENT);
      case "StakeRegistry" ->
          code.encode(
              "outbox",
              "stakeModule",
              "bondMin",
              "validatorsMax",
              "epochSecondsMin",
              "epochSecondsMax",
              "tableSeconds",
              "evidenceSeconds");
      case "TokenRoute" -> fromTransaction(chain, address, code, TokenRoute.ROLESSET_EVENT);
      case "GasPool" -> fromTransaction(chain, address, code, GasPool.SPONSORSET_EVENT);
      case "RouteToken" -> ofToken(chain, new Erc20Reader(address));
      case "Council" -> code.encode("registry");
      case "Gateway" -> code.encode("outbox", "admin");
      case "GatewayInstaller" -> ofInstaller(chain);
      case "Migrator" -> code.encode("OLD_BRIDGE", "NEW_BRIDGE");
      case "SonicStake" -> encode(newest.read(adapter.registry()));
      case "QbftContractStake" ->
          encode(newest.read(adapter.registry()))
              + encode(newest.read(adapter.validatorContract()));
      default ->
          throw new IllegalArgumentException(
              code.contract().name() + " is not part of a deployment");
    };
  }

  private static String encode(BridgeAddress address) {
    return FunctionEncoder.encodeConstructor(List.of(new Address(address.toHex())));
  }

  private static String ofToken(DeployedChain chain, Erc20Reader token) throws IOException {
    return FunctionEncoder.encodeConstructor(
        List.of(
            new Utf8String(chain.read(token.requiredName())),
            new Utf8String(chain.read(token.requiredSymbol())),
            new Uint8(chain.decimals(token.contract()))));
  }

  private static String ofInstaller(DeployedChain chain) throws IOException {
    return FunctionEncoder.encodeConstructor(
        List.of(new DynamicBytes(GatewayContract.open(chain).creationCode())));
  }

  private static String fromTransaction(
      DeployedChain chain, BridgeAddress address, DeployedCode code, Event event)
      throws IOException {
    if (findTransaction(chain, address, code, event) instanceof Sent sent) {
      return sent.arguments();
    }
    throw new IOException(
        chain.rpcLabel()
            + " has no transaction that created it from the release's code: use an RPC that keeps all blocks and logs, and check deployment-block");
  }

  /**
   * Finds the transaction that created a contract directly from the release's creation code,
   * through an event that the constructor emits.
   */
  public static Search findTransaction(
      DeployedChain chain, BridgeAddress address, DeployedCode code, Event event)
      throws IOException {
    Optional<Log> first =
        chain
            .chain()
            .events(address.toHex(), event, List.of())
            .since(chain.file().deploymentBlock())
            .oldest();
    if (first.isEmpty()) {
      return Gap.NO_LOG;
    }
    Log log = first.get();
    String creation = "0x" + code.contract().creation();
    Optional<EvmTransaction> found =
        chain
            .chain()
            .blocks()
            .transaction(
                Hash32.fromHex(log.getTransactionHash()),
                Hash32.fromHex(log.getBlockHash()),
                log.getTransactionIndex().longValueExact());
    if (found.isEmpty()) {
      return Gap.NO_TRANSACTION;
    }
    EvmTransaction sent = found.get();
    if (!creates(sent, address)) {
      return Gap.NO_CREATION;
    }
    return sent.call().data().startsWith(creation)
        ? new Sent(sent.from(), sent.call().data().substring(creation.length()))
        : Gap.OTHER_CODE;
  }

  /**
   * Returns whether the transaction itself created the contract at the address. Matching data is
   * not enough: a call to a factory can carry the release's creation code, and create other code.
   */
  private static boolean creates(EvmTransaction sent, BridgeAddress address) {
    return sent.call().to().isEmpty()
        && sent.nonce()
            .map(nonce -> ContractUtils.generateContractAddress(sent.from().toHex(), nonce))
            .map(BridgeAddress::fromHex)
            .equals(Optional.of(address));
  }
}
