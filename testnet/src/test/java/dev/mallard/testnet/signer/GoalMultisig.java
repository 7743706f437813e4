package dev.mallard.testnet.signer;

import dev.mallard.fixture.Waiter;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A 2-of-3 multisignature account that only goal and kmd operate. */
final class GoalMultisig implements AutoCloseable {
  private static final Pattern ADDRESS = Pattern.compile("[A-Z2-7]{58}");

  final List<String> members = new ArrayList<>();
  private final Path data;
  private final Path keys;
  private final ChildProcess kmd;
  private int sent;

  /** Starts kmd for the algod that was started in the folder. */
  GoalMultisig(Path algodFolder) throws IOException {
    data = algodFolder.resolve("network/node");
    keys = Files.createTempDirectory(algodFolder, "kmd");
    Files.writeString(
        keys.resolve("kmd_config.json"),
        """
        {"address": "127.0.0.1:0", "drivers": {"ledger": {"disable": true},
          "sqlite": {"allow_unsafe_scrypt": true, "scrypt": {"scrypt_n": 2, "scrypt_r": 1, "scrypt_p": 1}}}}
        """);
    kmd =
        ChildProcess.start(
            "kmd", List.of("kmd", "-d", keys.toString()), keys, keys.resolve("out.log"));
  }

  /** Creates the members and their account, and returns its address. */
  String create() throws IOException {
    Waiter.waitFor(kmd::logTail, () -> Files.exists(keys.resolve("kmd.net")));
    goal("wallet new members --unencrypted --no-display-seed");
    for (int i = 0; i < 3; i++) {
      members.add(addressIn(goal("account new")));
    }
    return addressIn(goal("account multisig new -T 2 " + String.join(" ", members)));
  }

  void sign(Path file, int member) throws IOException {
    goal("clerk multisig sign -t " + file + " -a " + members.get(member));
  }

  void send(Path file) throws IOException {
    goal("clerk rawsend -f " + file + " -r " + keys.resolve("rejected-" + sent++));
  }

  void execute(Path file) throws IOException {
    sign(file, 0);
    sign(file, 2);
    send(file);
  }

  String goal(String line) throws IOException {
    CommandResult result =
        CommandResult.run(List.of(("goal " + line + " -d " + data + " -k " + keys).split(" ", -1)));
    if (!result.isSuccess()) {
      throw new IOException(result.output());
    }
    return result.output();
  }

  private static String addressIn(String text) {
    return ADDRESS.matcher(text).results().findFirst().orElseThrow().group();
  }

  @Override
  public void close() {
    kmd.close();
  }
}
