package dev.mallard.testnet.clients;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.EntryProof;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.ReleasedContracts;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.tx.Contract;

/**
 * The bridge's contracts on anvil, connected to a chain that {@code mallard connect} cannot read.
 * Test account 0 is the administrator, the owner of all bonds, and the user.
 */
final class AnvilSide {
  static final RsmId CHAIN = new RsmId(31_337);

  private static final BigInteger WEI_PER_GAS = BigInteger.valueOf(1_000_000_000);
  private static final BigInteger MESSAGE_GAS = BigInteger.valueOf(600_000);
  private static final RegistryRules RULES =
      new RegistryRules(
          RegistryRules.StakeLocation.REGISTRY,
          BigInteger.ONE,
          10,
          Duration.ofSeconds(10),
          Duration.ofDays(1),
          Duration.ofDays(30),
          Duration.ofSeconds(10));

  private final DevChain anvil;
  private final BigInteger remote;
  private final WritableChain chain;

  /** The outcome of an incoming entry. */
  record Executed(long index, Outcome outcome) {}

  /** Deploys the contracts on a running chain. */
  AnvilSide(DevChain anvil, ChainClient client, RsmId remote) throws IOException {
    this(anvil, client, remote, ContractsVersion.CURRENT);
  }

  AnvilSide(DevChain anvil, ChainClient client, RsmId remote, ContractsVersion version)
      throws IOException {
    this.anvil = anvil;
    this.remote = BigInteger.valueOf(remote.value());
    Wallet admin = Wallet.open(client, 0);
    ChainFile file = ContractDeployment.predictChainFile(client, anvil.rpcUrl(), admin, List.of());
    this.chain = new WritableChain(file, client, admin);
    if (version.isOutdated()) {
      ReleasedContracts.deploy(version, file, client, admin, RULES, 4);
    }
    Safeguards safeguards = Safeguards.forTestNetwork(Duration.ofDays(1));
    execute(new ContractDeployment(chain, admin.address(), RULES, safeguards).transactionPlan());
  }

  WritableChain chain() {
    return chain;
  }

  /** Bonds whole native tokens for a key, and funds the account from which its node pays. */
  void register(BridgeKey key, Endpoint endpoint, long stake) throws IOException {
    anvil.localChain().fund(List.of(key.address().toHex()));
    execute(
        new Registration(chain.file().registry(), chain.wallet(), key.address())
            .planJoin(key, endpoint, ClientNetwork.TOKEN.multiply(BigInteger.valueOf(stake))));
  }

  /** Begins the first epoch with all registered keys. */
  void activate() throws IOException {
    execute(FirstEpoch.read(chain, Set.of()).plan());
  }

  /** Opens the streams to and from the remote chain, and sets the price of messages. */
  void connect(BridgeAddress outbox, BridgeAddress inbox, Bytes validatorSet) throws IOException {
    send(chain.outbox(), chain.outbox().open(remote, outbox.toHex(), inbox.toHex()));
    send(chain.inbox(), chain.inbox().addSource(remote, validatorSet.toArray()));
    send(chain.outbox(), chain.outbox().setPrice(remote, WEI_PER_GAS, MESSAGE_GAS));
    anvil.localChain().makeFinal();
  }

  /** Returns a node's {@code [chain]} settings. */
  String chainSettings() {
    ChainFile file = chain.file();
    return String.format(
        Locale.ROOT,
        """
        rpc-urls = ["%s"]
        web-socket-url = "ws://%s"
        outbox = "%s"
        inbox = "%s"
        registry = "%s"
        deployment-block = %d
        """,
        file.rpc(),
        file.rpc().getAuthority(),
        file.outbox().toHex(),
        file.inbox().toHex(),
        file.registry().toHex(),
        file.deploymentBlock());
  }

  boolean isFinal(Sent message) throws IOException {
    return chain.chain().node().block("finalized").orElseThrow().ref().number() >= message.block();
  }

  /** Returns all outgoing entries. */
  List<Sent> sent() throws IOException {
    return SentSearch.in(logs(chain.outbox(), Outbox.SENT_EVENT), chain.file(), remote);
  }

  /** Returns the outcomes of all incoming entries, in the order of their execution. */
  List<Executed> executed() throws IOException {
    List<Executed> executed = new ArrayList<>();
    for (Log log : logs(chain.inbox(), Inbox.DELIVERED_EVENT)) {
      Inbox.DeliveredEventResponse delivery = Inbox.getDeliveredEventFromLog(log);
      for (int i = 0; i < delivery.outcomes.length; i++) {
        executed.add(
            new Executed(
                delivery.firstIndex.longValueExact() + i, Outcome.ofCode(delivery.outcomes[i])));
      }
    }
    return executed;
  }

  List<Inbox.ReceiptReceivedEventResponse> receipts() throws IOException {
    return logs(chain.inbox(), Inbox.RECEIPTRECEIVED_EVENT).stream()
        .map(Inbox::getReceiptReceivedEventFromLog)
        .toList();
  }

  /** Returns the hash of the cancellation that has opened a claim for a message, if any. */
  Optional<Bytes> cancellationOf(Sent message) throws IOException {
    return logs(chain.outbox(), Outbox.CLAIMOPENED_EVENT).stream()
        .map(Outbox::getClaimOpenedEventFromLog)
        .filter(claim -> Bytes.wrap(claim.subject).equals(Bytes.wrap(message.hash().toBytes())))
        .map(claim -> Bytes.wrap(claim.cause))
        .findFirst();
  }

  /** Proves that a message was sent, and settles its claim. It must not be the first entry. */
  void claim(Sent message, Bytes cancellation) throws IOException {
    execute(chain.plan(List.of(new EntryProof(chain, message).step())));
    Sent previous = new SentSearch(chain, remote).at(message.entry().index() - 1).orElseThrow();
    send(
        chain.inbox(),
        chain
            .inbox()
            .claim(remote, cancellation.toArray(), message.forInbox(), previous.acc().toBytes()));
  }

  BigInteger feesHeld() throws IOException {
    return callView(chain.outbox().feesHeld(remote));
  }

  /** Pays all remote validators of all epochs, and returns the sum of their accounts' balances. */
  BigInteger payFees() throws IOException {
    for (long epoch = 1; epoch <= remoteEpoch(); epoch++) {
      BigInteger number = BigInteger.valueOf(epoch);
      int validators = callView(chain.inbox().stakeTable(remote, number)).component1().size();
      for (int row = 0; row < validators; row++) {
        BigInteger place = BigInteger.valueOf(row);
        if (callView(chain.outbox().feesDue(remote, number, place)).component2().signum() > 0) {
          send(chain.outbox(), chain.outbox().payFees(remote, number, place));
        }
      }
    }
    BigInteger sum = BigInteger.ZERO;
    for (BridgeAddress key : remoteStakes().keySet()) {
      sum = sum.add(chain.balance(BridgeAddress.ZERO, key));
    }
    return sum;
  }

  long epoch() throws IOException {
    return callView(chain.registry().epoch()).longValueExact();
  }

  /** Returns the newest local epoch that the remote chain has confirmed. */
  long confirmedEpoch() throws IOException {
    return callView(chain.outbox().confirmedEpoch(remote)).longValueExact();
  }

  /** Returns the stakes of the remote validators that the Inbox trusts. */
  Map<BridgeAddress, BigInteger> remoteStakes() throws IOException {
    var table = callView(chain.inbox().stakeTable(remote, BigInteger.valueOf(remoteEpoch())));
    Map<BridgeAddress, BigInteger> stakes = new HashMap<>();
    for (int i = 0; i < table.component1().size(); i++) {
      stakes.put(BridgeAddress.fromHex(table.component1().get(i)), table.component2().get(i));
    }
    return stakes;
  }

  private long remoteEpoch() throws IOException {
    return callView(chain.inbox().stream(remote)).component3().longValueExact();
  }

  private List<Log> logs(Contract contract, Event event) throws IOException {
    return chain.events(BridgeAddress.fromHex(contract.getContractAddress()), event, remote).all();
  }

  private void send(Contract contract, RemoteFunctionCall<?> call) throws IOException {
    chain.wallet().send(contract, BigInteger.ZERO, call);
  }

  private static void execute(Plan plan) throws IOException {
    Unrecorded.run(plan.remaining());
  }
}
