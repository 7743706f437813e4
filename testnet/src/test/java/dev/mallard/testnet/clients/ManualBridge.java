package dev.mallard.testnet.clients;

import static dev.mallard.testnet.harness.Wrappers.callView;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.plan.Deployer;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * A bridge between a dev-mode algod and anvil, without nodes: the test delivers entries and moves
 * both clocks. One key is the administrator, the guardian and the only validator of both chains.
 */
final class ManualBridge {
  static final RsmId ALGORAND = new RsmId(4160);
  static final RsmId EVM = AnvilSide.CHAIN;
  static final int WINDOW_ROUNDS = 5;

  private static final long ALGO = 1_000_000;
  private static final long DAY = Duration.ofDays(1).toSeconds();
  private static final BridgeKey KEY = Accounts.key(0);
  private static final StreamId TO_EVM = new StreamId(ALGORAND, EVM);

  final FolderCli cli;
  final String asAdmin;
  final AnvilSide evm;
  final AlgorandChain algorand;
  final BridgeApps apps;
  final Signer admin;

  private final DevAlgod algod;
  private final DevChain anvil;

  /**
   * Deploys both sides, and connects them. Replacing a validator set needs a notice period of one
   * day.
   */
  ManualBridge(DevAlgod algod, DevChain anvil, ChainClient client, Path folder) throws IOException {
    this(algod, anvil, client, folder, ContractsVersion.CURRENT, Generation.CURRENT);
  }

  ManualBridge(
      DevAlgod algod,
      DevChain anvil,
      ChainClient client,
      Path folder,
      ContractsVersion version,
      Generation generation)
      throws IOException {
    this.algod = algod;
    this.anvil = anvil;
    cli = new FolderCli(folder);
    asAdmin = cli.keyOptions(0);
    evm = new AnvilSide(anvil, client, ALGORAND, version);
    evm.register(KEY, new Endpoint("127.0.0.1", 1), 10);
    evm.activate();
    anvil.localChain().makeFinal();
    evm.chain().file().write(folder.resolve("evm.toml"));

    Bytes32 genesis = algod.client().genesisHash();
    admin = AlgorandWallet.of(algod.client(), genesis, KEY).signer();
    algod.fund(admin.address(), 1_000 * ALGO);
    Deployer deployer = new Deployer(algod.client(), admin);
    RegistryRules rules = new RegistryRules(ALGO, 10, 10, DAY, 30 * DAY, DAY, 0, 0);
    apps =
        deployer.deploy(
            generation, new AppSettings(ALGORAND, admin.address(), DAY, WINDOW_ROUNDS, rules));
    algorand =
        AlgorandChain.connect(
            new AlgorandChainFile(
                ALGORAND,
                TokenUrl.with(algod.url(), algod.token()),
                genesis,
                apps,
                1,
                ChainListing.NONE));
    algorand.file().write(folder.resolve("algorand.toml"));
    Bytes proof =
        KEY.sign(apps.registry().keyProofText(ALGORAND, admin.address(), KEY.address())).compact();
    run(apps.registry().register(admin, KEY.address(), 10 * ALGO, "127.0.0.1:2", proof));
    run(List.of(apps.registry().admit(admin, KEY.address())));
    run(apps.registry().activate(admin, 1, 10 * ALGO));
    connect(deployer);
  }

  /**
   * Connects the two chains. On the EVM chain, the administrator directly makes the calls that a
   * council would otherwise propose.
   */
  private void connect(Deployer deployer) throws IOException {
    ChainFile file = evm.chain().file();
    cli.run("council call Outbox.open 4160" + asAdmin).succeeds();
    cli.run("council call Inbox.addSource 4160" + asAdmin).fails("`mallard connect` on chain 4160");
    deployer.connect(
        apps,
        new OutboxClient.Route(EVM, file.outbox(), file.inbox(), BundleLimits.V1, 600_000, 200_000),
        4,
        Bytes.wrap(evm.chain().tableUpdate(BigInteger.ONE)));
    cli.run("council call Inbox.addSource 4160" + asAdmin).succeeds();
    cli.run("council call Outbox.setPrice 4160 1000000000 600000" + asAdmin).succeeds();
  }

  /**
   * Returns the EVM side with a newly opened wallet. A wallet caches its nonce, which becomes stale
   * when a command sends from the same account.
   */
  WritableChain evmChain() throws IOException {
    ChainClient client = evm.chain().chain();
    return new WritableChain(
        evm.chain().file(), client, Wallet.open(client, new UnrecordedKey(KEY)));
  }

  void run(List<Transaction> calls) throws IOException {
    Unrecorded.run(algorand.wallet(new UnrecordedKey(KEY)).group(apps, calls));
  }

  void advanceTime(Duration time) throws IOException {
    algod.advanceTime(time);
    new EvmNode(anvil.rpcUrl()).order("evm_increaseTime", time.toSeconds());
    anvil.localChain().makeFinal();
  }

  /** Finalizes the EVM chain's blocks, which anvil does not do by itself. */
  void makeFinal() throws IOException {
    anvil.localChain().makeFinal();
  }

  void passRounds(int rounds) throws IOException {
    for (int round = 0; round < rounds; round++) {
      algod.makeBlock();
    }
  }

  /** Makes blocks until algod has pruned all current ones. */
  void pruneBlocks() throws IOException {
    long last = algod.client().status().lastRound();
    for (int made = 0; new EventSearch(algorand).inRound(last).isPresent(); made += 100) {
      assertTrue(made < 10_000, "algod prunes its blocks");
      passRounds(100);
    }
  }

  void beginEpochs() throws IOException {
    run(List.of(apps.registry().awake(admin, KEY.address())));
    run(apps.registry().endEpoch(admin, 1));
    WritableChain chain = evmChain();
    Unrecorded.run(chain.transaction(chain.registryCall(StakeRegistry::awake)));
    Unrecorded.run(chain.transaction(chain.registryCall(StakeRegistry::endEpoch)));
    anvil.localChain().makeFinal();
  }

  /**
   * Delivers Algorand's new entries, each with a certificate of the epoch that the Inbox trusts.
   */
  void deliverToEvm() throws IOException {
    long count = algorand.reader().stream(EVM).orElseThrow().value().count();
    for (long index = evm.executed().size() + 1L; index <= count; index++) {
      OutboxEntry entry =
          new EventSearch(algorand)
              .sent(new MessageId(TO_EVM, index), Optional.empty(), (_, sent) -> sent.entry())
              .found()
              .orElseThrow();
      deliverToEvm(entry);
    }
  }

  /** Certifies and delivers an entry, whether or not Algorand has sent it. */
  void deliverToEvm(OutboxEntry entry) throws IOException {
    WritableChain chain = evmChain();
    var state = callView(chain.inbox().stream(BigInteger.valueOf(ALGORAND.value())));
    Delivery delivery =
        certify(
            algorand.file(),
            chain.file(),
            entry,
            Hash32.of(state.component4()),
            state.component3().longValueExact());
    chain
        .chain()
        .transact(
            chain.wallet(),
            chain.file().inbox().toHex(),
            BigInteger.ZERO,
            InboxCalls.deliver(delivery));
  }

  /** Has Algorand accept and execute the EVM chain's new entries. */
  void deliverToAlgorand() throws IOException {
    for (Sent sent : evm.sent()) {
      if (sent.entry().index() > source().count()) {
        accept(sent.entry());
        execute(sent.entry());
      }
    }
  }

  void accept(OutboxEntry entry) throws IOException {
    accept(entry, Hash32.ZERO);
  }

  /** Has Algorand accept an entry, with the hash of a bundle header in its certificate. */
  void accept(OutboxEntry entry, Hash32 header) throws IOException {
    accept(entry, header, entry.index());
  }

  /**
   * Has Algorand accept an entry under the given bundle number, which is read as an unsigned value.
   */
  void accept(OutboxEntry entry, long sequence) throws IOException {
    accept(entry, Hash32.ZERO, sequence);
  }

  private void accept(OutboxEntry entry, Hash32 header, long sequence) throws IOException {
    SourceBox state = source();
    ChainFile file = evm.chain().file();
    StakeTable table = algorand.reader().trustedTable(EVM, state).orElseThrow().table();
    run(
        apps.inbox()
            .accept(
                admin,
                certify(file, algorand.file(), entry, state.acc(), state.epoch(), header, sequence),
                table,
                file.outbox()));
  }

  void execute(OutboxEntry entry) throws IOException {
    run(List.of(apps.inbox().execute(admin, EVM, KEY.address(), entry, Bytes.EMPTY)));
  }

  void giveUp(OutboxEntry entry) throws IOException {
    run(List.of(apps.inbox().giveUp(admin, EVM, KEY.address(), entry, Bytes.EMPTY)));
  }

  /** Slashes Algorand's validator for attesting to an entry that was never sent. */
  void slashOnAlgorand(OutboxEntry unsent) throws IOException {
    Delivery forged = certify(algorand.file(), evm.chain().file(), unsent, Hash32.ZERO, 1);
    Hash32 acc = new KeccakAccumulator().extend(TO_EVM, Hash32.ZERO, unsent);
    run(
        List.of(
            apps.registry()
                .report(
                    admin,
                    new SignedStatement(
                        TO_EVM,
                        forged.epoch(),
                        forged.sequence(),
                        unsent.index(),
                        acc,
                        forged.header(),
                        forged.signatures()))));
  }

  SourceBox source() throws IOException {
    return algorand.reader().source(EVM).orElseThrow().value();
  }

  private static Delivery certify(
      ChainDescriptor from, ChainDescriptor to, OutboxEntry entry, Hash32 before, long epoch) {
    return certify(from, to, entry, before, epoch, Hash32.ZERO, entry.index());
  }

  private static Delivery certify(
      ChainDescriptor from,
      ChainDescriptor to,
      OutboxEntry entry,
      Hash32 before,
      long epoch,
      Hash32 header,
      long sequence) {
    StreamId stream = new StreamId(from.id(), to.id());
    long index = entry.index();
    Hash32 acc = new KeccakAccumulator().extend(stream, before, entry);
    byte[] text =
        new AttestationText(to.id(), to.inbox(), Optional.of(from.outbox()))
            .of(stream, new Epoch(epoch), sequence, index, acc, header);
    return new Delivery(
        stream,
        index - 1,
        before,
        List.of(entry),
        new Epoch(epoch),
        sequence,
        header,
        Bytes.of(1),
        KEY.sign(text).compact());
  }
}
