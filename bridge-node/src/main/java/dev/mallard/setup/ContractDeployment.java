package dev.mallard.setup;

import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.crypto.ContractUtils;

/**
 * Brings Mallard's contracts onto a chain. Where they will be follows from the account's next
 * transactions, so their {@link ChainFile} is there before the first of them, and whoever was
 * interrupted goes on by it.
 */
public final class ContractDeployment {
  private static final int CONTRACTS = 4;

  private final ChainFile file;
  private final ChainClient chain;
  private final Wallet admin;
  private final String guardian;
  private final RegistryRules rules;

  /**
   * @param file made by {@link #plan}, now or in an earlier run
   * @param guardian who may pause the bridge for a while
   * @param rules of the StakeRegistry
   */
  public ContractDeployment(
      ChainFile file, ChainClient chain, Wallet admin, String guardian, RegistryRules rules) {
    this.file = file;
    this.chain = chain;
    this.admin = admin;
    this.guardian = guardian;
    this.rules = rules;
  }

  /** Where the contracts will be if this account deploys them next. */
  public static ChainFile plan(ChainClient chain, URI rpc, Wallet admin, List<BridgeAddress> tokens)
      throws IOException {
    List<BridgeAddress> places = new ArrayList<>();
    for (int i = 0; i < CONTRACTS; i++) {
      places.add(place(admin, admin.nonce().add(BigInteger.valueOf(i))));
    }
    return new ChainFile(
        new RsmId(chain.chainId()),
        rpc,
        places.get(0),
        places.get(1),
        places.get(2),
        places.get(3),
        Math.max(1, chain.latestBlock()),
        tokens);
  }

  /** All steps, also those that are done. */
  public Work work() throws IOException {
    boolean isElsewhere = rules.stakePlace() == RegistryRules.StakePlace.STAKING_MODULE;
    BridgeAddress staking = isElsewhere ? fifthPlace() : BridgeAddress.ZERO;
    ChainContracts contracts = ChainContracts.of(file, chain);
    Address outbox = new Address(file.outbox().toHex());
    Address inbox = new Address(file.inbox().toHex());
    Address guards = new Address(guardian);
    List<Step> steps = new ArrayList<>();
    steps.addAll(
        List.of(
            deploy("Outbox", 3_200_000, file.outbox(), Outbox.BINARY, List.of(guards)),
            deploy("Inbox", 4_200_000, file.inbox(), Inbox.BINARY, List.of(outbox, guards)),
            deploy(
                "StakeRegistry",
                4_700_000,
                file.registry(),
                StakeRegistry.BINARY,
                List.of(
                    outbox,
                    new Address(staking.toHex()),
                    new Uint96(rules.bondMin()),
                    new Uint64(rules.validatorsMax()),
                    new Uint64(rules.epochMin().toSeconds()),
                    new Uint64(rules.epochMax().toSeconds()),
                    new Uint64(rules.table().toSeconds()),
                    new Uint64(rules.evidence().toSeconds()))),
            deploy(
                "TokenBridge",
                5_000_000,
                file.bridge(),
                TokenBridge.BINARY,
                List.of(outbox, inbox, guards))));
    if (isElsewhere) {
      steps.add(deploy("CosmosStaking", 250_000, staking, CosmosStaking.BINARY, List.of()));
    }
    steps.add(
        new Step(
            "tell the Outbox who writes receipts and validator sets",
            90_000,
            () ->
                chain.hasCode(file.outbox().toHex())
                    && ChainContracts.isSomewhere(ChainContracts.ask(contracts.outbox().inbox())),
            ChainContracts.transaction(
                chain,
                admin,
                contracts.outbox(),
                contracts.outbox().setWriters(file.inbox().toHex(), file.registry().toHex()))));
    return new Work(chain, admin, BigInteger.ZERO, steps);
  }

  /**
   * Where the contract is that follows those of the file; it follows from where the first one is.
   */
  private BridgeAddress fifthPlace() throws IOException {
    for (BigInteger nonce = admin.nonce();
        nonce.signum() >= 0;
        nonce = nonce.subtract(BigInteger.ONE)) {
      if (place(admin, nonce).equals(file.outbox())) {
        return place(admin, nonce.add(BigInteger.valueOf(CONTRACTS)));
      }
    }
    throw otherAccount();
  }

  private static BridgeAddress place(Wallet admin, BigInteger nonce) {
    return BridgeAddress.fromHex(ContractUtils.generateContractAddress(admin.address(), nonce));
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes them
  private Step deploy(
      String name, long gas, BridgeAddress place, String binary, List<Type> arguments) {
    return new Step(
        "deploy the " + name,
        gas,
        () -> chain.hasCode(place.toHex()),
        () -> {
          requireNext(place);
          chain.deploy(admin, binary, arguments);
        });
  }

  private void requireNext(BridgeAddress place) throws IOException {
    if (!place(admin, admin.nonce()).equals(place)) {
      throw otherAccount();
    }
  }

  private IOException otherAccount() {
    return new IOException(
        "account "
            + admin.address()
            + " did not start this deployment, or has sent other transactions since; restart with another file");
  }
}
