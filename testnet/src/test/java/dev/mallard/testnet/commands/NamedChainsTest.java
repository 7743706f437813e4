package dev.mallard.testnet.commands;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.ValidatorHomes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that reports and plans name each chain whose file has a name. */
@Tag("system")
final class NamedChainsTest {
  private static final Pattern BARE_ID =
      Pattern.compile("(?i)(?<!(Alpha|Beta) \\()\\b(chains?|from|to|and|on) 600[12](?![\\d-])");

  private final List<String> bare = new ArrayList<>();
  @TempDir private Path folder;

  @Test
  void betweenEvmChains() throws IOException {
    try (SetupChain alpha = new SetupChain(folder, 6_001, 0);
        SetupChain beta = new SetupChain(folder, 6_002, 0)) {
      scan(mallard(alpha.deployCommand("--name=Alpha", "--native-symbol=AAA")).succeeds().text());
      scan(mallard(beta.deployCommand("--name=Beta", "--native-symbol=BBB")).succeeds().text());
      runCommandsOfAllFamilies();
      run(
          """
          gateway status DIR
          gateway deploy ALPHA KEY
          gateway deploy ALPHA KEY
          gateway deploy BETA KEY
          gateway link ALPHA BETA KEY --dry-run
          gateway link ALPHA BETA KEY
          gateway status DIR
          recover status DIR
          """);
    }
    assertEquals("", String.join("\n", bare));
  }

  @Test
  @Tag("clients")
  void betweenAlgorandAndEvm() throws IOException {
    try (DevAlgod algod = AlgorandSetupChain.startAlgod(folder.resolve("algod"));
        SetupChain beta = new SetupChain(folder, 6_002, 0)) {
      URI rpc = new AlgorandSetupChain(algod, folder, 6_001, 0).chain.file().rpc();
      run("deploy --rpc " + rpc + " --chain-id 6001 --name Alpha --out ALPHA KEY");
      scan(mallard(beta.deployCommand("--name=Beta", "--native-symbol=BBB")).succeeds().text());
      runCommandsOfAllFamilies();
    }
    assertEquals("", String.join("\n", bare));
  }

  private void runCommandsOfAllFamilies() throws IOException {
    ChainDescriptor alpha = Families.read(folder.resolve("6001.toml"));
    ChainDescriptor beta = Families.read(folder.resolve("6002.toml"));
    ValidatorHomes.join(folder.resolve("alpha"), alpha, beta);
    ValidatorHomes.join(folder.resolve("beta"), beta, alpha);
    run(
        """
        connect ALPHA BETA --coin-value 1 --limit 1000 KEY --dry-run
        connect ALPHA BETA --coin-value 1 --limit 1000 ADMIT KEY
        price ALPHA BETA --coin-value 1
        price ALPHA BETA --coin-value 2 --set KEY --dry-run
        token limit BBB --from Beta --capacity 1 DIR KEY
        token list DIR
        transfer --from Alpha --amount 1 DIR KEY
        transfer --from Beta --amount 2 DIR KEY --dry-run
        message 6001-6002-1 DIR
        status DIR
        claim DIR KEY --dry-run
        release --list DIR
        validator status NODE
        validator fees NODE
        ! check --live NODE
        council call Outbox.announceReplacement Beta --at Alpha DIR KEY
        ! council show --at Beta DIR
        pause DIR KEY
        ! transfer --from Alpha --amount 1 DIR KEY --dry-run
        ! transfer --from Beta --amount 1 DIR KEY --dry-run
        audit DIR
        ! resume DIR KEY
        resume DIR KEY --accept no-evidence
        """);
  }

  /** Runs one command for each line. Those that begin with "!" must exit with 1. */
  private void run(String script) {
    for (String line : script.lines().toList()) {
      String[] words = Stream.of(line.split(" ", -1)).flatMap(this::expand).toArray(String[]::new);
      scan(line.startsWith("!") ? mallard(words).fails().text() : mallard(words).succeeds().text());
    }
  }

  private Stream<String> expand(String word) {
    return switch (word) {
      case "!" -> Stream.of();
      case "ALPHA" -> Stream.of(folder.resolve("6001.toml").toString());
      case "BETA" -> Stream.of(folder.resolve("6002.toml").toString());
      case "ADMIT" ->
          Choices.admitAll(
              folder.resolve("6001.toml").toString(), folder.resolve("6002.toml").toString())
              .stream();
      case "DIR" -> Stream.of("--dir=" + folder);
      case "NODE" -> Stream.of("--config=" + folder.resolve("alpha/node.toml"));
      case "KEY" -> Stream.of("--key=" + folder.resolve("admin6001.json"), "--yes");
      default -> Stream.of(word);
    };
  }

  private void scan(String output) {
    output.lines().filter(line -> BARE_ID.matcher(line).find()).forEach(bare::add);
  }
}
