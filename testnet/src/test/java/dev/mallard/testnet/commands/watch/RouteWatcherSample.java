package dev.mallard.testnet.commands.watch;

import static dev.mallard.testnet.commands.watch.WatcherSample.await;
import static java.math.BigInteger.ZERO;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import dev.mallard.watcher.evidence.DataFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Writes a sample data folder by running a real watcher of three chains, which also confirms a
 * token route's large payouts as its verifier. The watcher has proven a forgery while its webhook
 * was failing, and has proven it again after an operator dismissed the first proof.
 */
final class RouteWatcherSample {
  private static final long A = 31_451;
  private static final long B = 31_452;
  private static final long C = 31_453;
  static final StreamId FORGED = new StreamId(new RsmId(A), new RsmId(B));

  private RouteWatcherSample() {}

  /** Writes three chain files and the watcher's folder {@code data} into the given empty folder. */
  public static void main(String[] args) throws Exception {
    Path folder = Path.of(args[0]);
    try (ChainNetwork net = new ChainNetwork(Files.createDirectory(folder.resolve("net")));
        StubHttpServer webhook = WatcherSample.unavailableServer()) {
      BridgeAddress verifier = Accounts.key(5).address();
      net.deployMesh(A, B, C);
      TestRoute lock = net.deployRoute(A, RouteMode.LOCK, 18);
      TestRoute mint = net.deployRoute(B, RouteMode.ERC7802, 18);
      TestRoute other = net.deployRoute(C, RouteMode.ERC7802, 18);
      for (TestRoute route : List.of(mint, other)) {
        route.link(lock, ZERO, ZERO);
        lock.link(route, ZERO, ZERO);
      }
      for (TestRoute route : List.of(lock, mint, other)) {
        long chain = route.chainId();
        route.setRoles(BridgeAddress.ZERO, verifier);
        net.rpc(chain).order("anvil_setBalance", verifier.toHex(), "0x" + "1".repeat(17));
        net.fileListing(chain, route).write(folder.resolve(chain + ".toml"));
      }
      lock.transfer(mint, TestRoute.HOLDER, Accounts.COIN);
      net.deliver(A, B);
      try (WatcherProcess watcher =
          WatcherSample.start(
              folder,
              "--webhook=" + webhook.url(),
              "--key=" + Accounts.keystore(folder, "verifier", 5),
              "--head-age-max=0",
              "--daily-allowance=10",
              "--audit-interval=2")) {
        await(watcher, watcher::isUpToDate);
        await(
            watcher,
            () -> !mint.contract().held(FORGED.source(), 1).orElseThrow().awaitsVerifier());
        DataFolder data = new DataFolder(folder.resolve("data"));
        net.forge(lock, mint, List.of(lock.transferPayload(Accounts.COIN)));
        await(watcher, () -> watcher.alert("forgery").isPresent());
        data.dismiss(data.evidence(FORGED).getFirst(), Instant.now());
        await(watcher, () -> !data.evidence(FORGED).isEmpty());
        await(watcher, () -> watcher.alert("forgery").isPresent());
        await(watcher, () -> watcher.alert("forged_payouts").isPresent());
        watcher.process().killNow();
      }
    }
  }
}
