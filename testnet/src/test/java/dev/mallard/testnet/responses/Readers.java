package dev.mallard.testnet.responses;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.algorand.AlgorandConnector;
import dev.mallard.chain.algorand.AlgorandOptions;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Runs what reads a chain through the proxies, and returns what it has found as text. */
record Readers(Interrupter proxies, Path folder) {
  /** Marks a finding on which a person or a script acts. */
  static final String VERDICT = "VERDICT";

  /** Marks a run that has not succeeded. */
  static final String FAILED = "RUN FAILED";

  /**
   * Starts a run's last lines, which are not output. They have figures that the reader would
   * remember, and could show once the chain has moved on.
   */
  static final String REMEMBERED = "\nREMEMBERED";

  /** Enough for a follower to read all blocks, and to repeat a poll that has failed. */
  private static final int POLLS = 5;

  /**
   * Runs a command, and undoes its changes to the chain files, so that it can run again. The text
   * ends with the listings of the changed files. A dry run must change no file in the folder.
   */
  String command(String line, List<Path> files) throws Exception {
    FolderSnapshot before = FolderSnapshot.of(folder);
    Result result = proxies.run(line);
    List<Path> changed = before.changedFiles();
    if (line.contains(" --dry-run")) {
      assertEquals(List.of(), changed, () -> line + " has changed files:\n" + result);
    }
    List<String> listings = new ArrayList<>();
    for (Path file : files.stream().filter(changed::contains).toList()) {
      listings.add(file.getFileName() + " now has " + Families.read(file).applications());
      before.restore(file);
    }
    // A warning can excuse a missing line, so all changed files share one line, and a partial
    // change shows. Only unlist may change one file and leave another as it is.
    String separator = line.contains(" unlist ") ? "\n" : "; ";
    boolean isMismatch = line.startsWith("audit") && result.code() == 1;
    return result.out()
        + result.err()
        + (listings.isEmpty() ? "" : String.join(separator, listings) + "\n")
        + (result.code() == 0 ? "" : FAILED + " with " + result.code())
        + (isMismatch ? " " + VERDICT : "");
  }

  /**
   * Runs a watcher until its margin for clock differences and its grace period have passed, and
   * returns its alerts as text.
   */
  String watcher(List<Path> files, boolean isGuardian) throws IOException {
    List<WatchedEndpoints> sides = new ArrayList<>();
    for (Path file : files) {
      sides.add(
          new WatchedEndpoints(
              List.of(proxied(file)),
              Optional.<AccountKey>of(Accounts.key(0)).filter(_ -> isGuardian)));
    }
    Instant start;
    try (Chains direct = new Chains(Access.COMMAND)) {
      start = direct.open(Families.read(files.getLast())).time();
    }
    Path data = Files.createTempDirectory(folder, "watcher");
    try (Chains chains = new Chains(Access.COMMAND);
        SteppedWatcher watcher = new SteppedWatcher(data, chains, sides, 1, Duration.ZERO, start)) {
      for (int poll = 0; poll < 3; poll++) {
        watcher.poll(start.plus(SteppedWatcher.MARGIN.multipliedBy(2L * poll)));
      }
      StringBuilder text = new StringBuilder(watcher.auditedAt().isPresent() ? "audited" : FAILED);
      new TreeMap<>(watcher.alerts())
          .forEach((kind, detail) -> {
            boolean isVerdict = !kind.matches("endpoint|audit_failed|no_quorum|unaudited");
            text.append("\n").append(isVerdict ? VERDICT : "").append(kind + ": " + detail);
          });
      text.append(REMEMBERED);
      watcher
          .verified()
          .forEach((stream, count) ->
              text.append(
                  "\nentries from " + (count + 1) + " on that chain " + stream.split("-", 2)[1]));
      return text.toString();
    } finally {
      // Delete the watcher's data, because every later run of a command would read it along with
      // the rest of the folder.
      NetworkFolder.deleteTree(data);
    }
  }

  /**
   * Runs a node's follower of the first file's chain.
   *
   * @param eventsFrom the block from which to read only the Inbox's events, or empty to read
   *     everything since the deployment
   */
  String follower(Path local, Path remote, OptionalLong eventsFrom) throws IOException {
    ChainDescriptor file = proxied(local);
    StreamId outgoing = new StreamId(file.id(), Families.read(remote).id());
    Findings findings =
        new Findings(
            eventsFrom.isEmpty(), Families.of(file).traits().blockRules().blocksPerQuery());
    // A clock that stands still starts no health check, whose calls would race with the polls.
    InstantSource clock = InstantSource.fixed(Instant.now());
    try (ChainConnector chain =
        file instanceof AlgorandChainFile algorand
            ? connector(algorand, clock)
            : connector((ChainFile) file, clock)) {
      ChainFollower follower = new ChainFollower(chain, 1, findings);
      follower.add(
          new LinkFollower(
              chain,
              outgoing,
              Optional.empty(),
              eventsFrom.orElse(
                  file instanceof AlgorandChainFile algorand
                      ? algorand.deploymentBlock()
                      : ((ChainFile) file).deploymentBlock()),
              findings,
              OutboxRecovery.NONE));
      for (int poll = 0; poll < POLLS; poll++) {
        var _ = follower.poll(false);
      }
      if (!findings.problem.isEmpty()) {
        // The changed response may have been in the last poll.
        var _ = follower.poll(false);
      }
    }
    return findings.toString();
  }

  private static ChainConnector connector(ChainFile file, InstantSource clock) {
    EvmOptions options =
        new EvmOptions(
            file.id(),
            List.of(file.rpc()),
            Optional.empty(),
            file.outbox(),
            file.inbox(),
            file.registry(),
            Optional.of(file.bridge()),
            file.deploymentBlock(),
            Duration.ofDays(1),
            RpcLimits.DEFAULT,
            FeeOptions.DEFAULT);
    return new EvmConnector(
        options,
        ChainProfile.NONE.with(ProfileKey.EMPTY_BLOCKS, "false"),
        FinalityProof.NODE_IS_TRUSTED,
        new KeccakAccumulator(),
        new CredentialsSigner(Wallet.testCredentials(0)),
        clock);
  }

  private static ChainConnector connector(AlgorandChainFile file, InstantSource clock) {
    AlgorandOptions options =
        new AlgorandOptions(
            List.of(file.rpc()),
            "",
            file.genesisHash(),
            file.apps().outbox().id(),
            file.apps().inbox().id(),
            file.apps().registry().id(),
            file.deploymentBlock());
    BridgeKey key = Accounts.key(0);
    return new AlgorandConnector(
        file.id(),
        options,
        key.address(),
        text -> key.sign(text).compact(),
        Duration.ofSeconds(1),
        clock);
  }

  /** Reads a chain file, and points it at its chain's proxy if there is one. */
  private ChainDescriptor proxied(Path path) throws IOException {
    ChainDescriptor file = Families.read(path);
    return proxies.chains().stream()
        .filter((ObservedChain chain) -> chain.port() == file.rpc().getPort())
        .map(chain -> file.withRpc(proxies.url(chain)))
        .findFirst()
        .orElse(file);
  }

  private static final class Findings implements ChainListener, LinkListener {
    private final List<String> entries = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final boolean isReadWanted;
    private final int blocksPerQuery;
    private String inbox = "";
    private String problem = "";

    Findings(boolean isReadWanted, int blocksPerQuery) {
      this.isReadWanted = isReadWanted;
      this.blocksPerQuery = blocksPerQuery;
    }

    @Override
    public boolean isReadWanted() {
      return isReadWanted;
    }

    @Override
    public int blocksPerQuery() {
      return blocksPerQuery;
    }

    @Override
    public boolean isSweepWanted() {
      return true;
    }

    @Override
    public boolean isSweepDue() {
      return true;
    }

    @Override
    public void onOutbox(OutboxRead.Progress progress) {
      for (var block : progress.blocks()) {
        block.entries().forEach(entry -> entries.add(block.block() + " " + entry));
      }
    }

    @Override
    public void onFinalityBroken(BlockRef expected, BlockRef found) {
      entries.add(VERDICT + " " + expected + " was replaced");
    }

    @Override
    public void onInbox(InboxState latest, InboxState finalized) {
      inbox = finalized.toString();
    }

    @Override
    public void onInboxEpoch(BelievedTable trustedSet) {}

    @Override
    public void onFinalEvents(long firstBlock, long lastBlock, List<InboxEvent> found) {
      found.forEach(event -> events.add(event.toString()));
    }

    @Override
    public void onUnavailable(String reason) {
      problem = reason;
    }

    @Override
    public void onPollSucceeded() {
      problem = "";
    }

    @Override
    public String toString() {
      return String.join(
          "\n", String.join("\n", entries), String.join("\n", events), inbox, problem);
    }
  }
}
