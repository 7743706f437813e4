package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.Interrupter.Point;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the repeat of a {@code connect} whose activation was mined after the command had died. */
@Tag("system")
final class LateActivationTest {
  @TempDir private Path folder;
  @AutoClose private ChainPair chains;
  @AutoClose private Interrupter interrupter;
  private String admin;

  private Result run(String line) throws Exception {
    return interrupter.run(line + admin, () -> Point.NEVER);
  }

  @Test
  void aSwappedValidatorIsReportedOnce() throws Exception {
    chains = new ChainPair(folder, 0);
    interrupter = new Interrupter(folder);
    ObservedChain node = new ObservedChain.Evm(chains.a.rpcUrl(), chains.a.client);
    interrupter.observe(node);
    admin = Story.key(folder, "admin", ChainPair.ADMIN);
    run("deploy --out ./a.toml --rpc " + chains.a.rpcUrl()).succeeds();
    run("deploy --out ./b.toml --rpc " + chains.b.rpcUrl()).succeeds();
    join(chains.a, "a.toml", 10);
    join(chains.b, "b.toml", 11);
    String connect =
        "connect ./a.toml ./b.toml --coin-value 1 --limit 1000" + Choices.admit(10, 11);
    // The first transaction closes registration.
    var points = List.of(Point.NEVER, Point.BEFORE_SENDING).iterator();
    assertTrue(interrupter.run(connect + admin, points::next).isKilled());

    chains.a.advanceTime(Duration.ofMinutes(61));
    StakeRegistry registry =
        chains.a.client.load(
            StakeRegistry::load, ChainFile.read(folder.resolve("a.toml")).registry().toHex());
    chains.a.send(HOLDER, registry, BigInteger.ZERO, registry.resign(address(10)));
    join(chains.a, "a.toml", 12);
    chains.a.send(registry, registry.activate(BigInteger.ONE, tokens(10)));

    assertContains(run(connect + " --dry-run").fails().err(), "has joined");
    assertContains(run(connect).fails().err(), "has joined", "deploy new contracts");
    assertContains(run(connect).fails().err(), address(12));
    run(connect + Choices.admit(12)).succeeds();
  }

  private void join(DevChain chain, String file, int account) throws IOException {
    BridgeKey key = Accounts.key(account);
    Unrecorded.run(
        new Registration(
                ChainFile.read(folder.resolve(file)).registry(),
                Wallet.open(chain.client, HOLDER),
                key.address())
            .planJoin(key, new Endpoint("127.0.0.1", 700 + account), tokens(10))
            .remaining());
  }
}
