package dev.mallard.testnet.signer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.SignatureSchemes;
import dev.mallard.testnet.app.EvmStory;
import dev.mallard.testnet.clients.AlgorandStory;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;

/**
 * Runs the stories of all sending commands without {@code --key}. The chains must include the same
 * transactions as with it.
 */
final class EveryCommandTest {
  private static final Pattern KEY = Pattern.compile(" --key (\\S+)");

  @TempDir private Path temp;

  /** A command of a story, whose line lacks the {@code --key} option. */
  private record Command(Interrupter cli, Path folder, String line, Path keystore) {
    BridgeKey key() throws IOException {
      return BridgeKeystore.load(
          keystore, TransactionOptions.defaultPasswordFile(keystore), SignatureSchemes.fastest());
    }

    List<ChainClient> evmChains() {
      return cli.chains().stream().map(chain -> ((ObservedChain.Evm) chain).client()).toList();
    }

    void run(String options) throws Exception {
      cli.run(line + options).expect(0);
    }

    void withKeystore() throws Exception {
      run(" --key " + keystore);
    }

    void withSigner() throws Exception {
      if (line.contains("./next.json")) {
        BridgeKey next = new Command(cli, folder, line, folder.resolve("next.json")).key();
        try (FakeSigner signer = new FakeSigner(next.exportPrivateKey(), 0)) {
          Files.writeString(
              folder.resolve("b/next.toml"),
              Files.readString(folder.resolve("b/node.toml"))
                  .replaceFirst("(?m)^keystore = .*", "signer = '" + signer.url() + "'")
                  .replaceFirst(
                      "(?m)^password-file = .*", "signer-key = '" + signer.publicKey() + "'"));
          new Command(cli, folder, line.replace("./next.json", "./b/next.toml"), keystore)
              .withSigner();
        }
        return;
      }
      try (FakeSigner signer = new FakeSigner(key().exportPrivateKey(), 0)) {
        run(" --signer " + signer.url() + " --signer-key " + signer.publicKey());
      }
    }

    void withFrame() throws Exception {
      try (StandInWallet frame =
          new StandInWallet(
              true, Credentials.create(ECKeyPair.create(key().exportPrivateKey())), evmChains())) {
        run(frame.options());
      }
    }
  }

  private interface Signing {
    void complete(Command command) throws Exception;
  }

  @Test
  @Tag("system")
  @Tag("daily")
  void aRemoteSignerAndFrameOnEvmChains() throws Exception {
    List<List<String>> expected = tell(EvmStory::tell, Command::withKeystore);
    assertEquals(expected, tell(EvmStory::tell, Command::withSigner));
    assertEquals(expected, tell(EvmStory::tell, Command::withFrame));
  }

  @Test
  @Tag("clients")
  void aRemoteSignerOnAlgorand() throws Exception {
    assertEquals(
        tell(AlgorandStory::tell, Command::withKeystore),
        tell(AlgorandStory::tell, Command::withSigner));
  }

  @Test
  @Tag("clients")
  void oneClefForEachChain() throws Exception {
    Map<String, Clef> clefs = new HashMap<>();
    Signing withClef =
        command -> {
          BridgeKey key = command.key();
          StringBuilder options = new StringBuilder(" --account " + key.address().toHex());
          for (ChainClient chain : command.evmChains()) {
            String name = chain.chainId() + key.address().toHex();
            if (!clefs.containsKey(name)) {
              clefs.put(name, new Clef(temp, chain.chainId(), key));
            }
            options.append(" --wallet " + chain.chainId() + "=" + clefs.get(name).endpoint("ipc"));
          }
          command.run(options.toString());
        };
    try {
      assertEquals(tell(EvmStory::tell, Command::withKeystore), tell(EvmStory::tell, withClef));
    } finally {
      clefs.values().forEach(Clef::close);
    }
  }

  /** Returns the transactions of each command. */
  private List<List<String>> tell(Story story, Signing signing) throws Exception {
    Path folder = Files.createTempDirectory(temp, "story");
    List<List<String>> effects = new ArrayList<>();
    try (Interrupter cli = new Interrupter(folder)) {
      story.tell(
          folder,
          cli,
          line -> {
            Matcher key = KEY.matcher(line);
            assertTrue(key.find(), line);
            Path keystore = folder.resolve(key.group(1));
            List<String> _ = cli.newTransactions();
            signing.complete(new Command(cli, folder, key.replaceFirst(""), keystore));
            effects.add(cli.newTransactions());
            assertFalse(effects.getLast().isEmpty(), line);
          });
    }
    return effects;
  }
}
