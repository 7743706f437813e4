package dev.mallard.testnet.harness.contract;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;

import dev.mallard.contracts.GasPool;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.ChainNetwork;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.protocol.core.RemoteFunctionCall;

/** Deploys and lists one test's routes and gas pools. Closing removes all listings. */
public final class ListedContracts implements AutoCloseable {
  public static final BigInteger ETHER = TEN.pow(18);
  public static final BigInteger LARGE = TEN.pow(30);

  private final ChainNetwork network;
  private final List<Long> ids;
  private final List<Runnable> closers = new ArrayList<>();

  /** A gas pool, whose sponsor is its chain's first account. */
  public record Pool(ChainClient client, GasPool wrapper, BigInteger remote) {
    public String address() {
      return wrapper.getContractAddress();
    }

    public void send(RemoteFunctionCall<?> call) throws IOException {
      Wallet.open(client, 0).send(wrapper, ZERO, call);
    }

    /**
     * Connects this gas pool to the other chain's pool, and funds it with 10 native tokens. For one
     * day, it sells the other chain's native token at a price of two of this chain's.
     */
    public void open(Pool other) throws IOException {
      send(wrapper.link(remote, other.address()));
      send(wrapper.setCaps(remote, ETHER, ETHER.multiply(TEN)));
      send(
          wrapper.setOffer(
              remote,
              ETHER.shiftLeft(1),
              ChainTime.newest(client).add(BigInteger.valueOf(86_400))));
      client.transfer(Wallet.open(client, 0), address(), ETHER.multiply(TEN));
    }
  }

  public ListedContracts(ChainNetwork network, Long... ids) {
    this.network = network;
    this.ids = List.of(ids);
  }

  public TestRoute route(long chain, RouteMode mode, BridgeAddress token, int decimals)
      throws IOException {
    return closing(TestRoute.deploy(network.file(chain), mode, token, decimals));
  }

  /**
   * Deploys and connects a route that locks the native token on {@code from}, and mints a new token
   * with six decimals on {@code to}. Returns the two contracts in that order.
   */
  public List<TestRoute> nativeRoute(long from, long to, boolean isOf050) throws IOException {
    List<TestRoute> ends = new ArrayList<>();
    for (long chain : List.of(from, to)) {
      RouteMode mode = chain == from ? RouteMode.LOCK : RouteMode.ERC7802;
      ends.add(
          isOf050
              ? closing(TestRoute.deploy050(network.file(chain), mode, BridgeAddress.ZERO, 6))
              : route(chain, mode, BridgeAddress.ZERO, 6));
    }
    link(ends.getFirst(), ends.getLast());
    return ends;
  }

  public TestRoute successor(TestRoute old) throws IOException {
    return closing(old.deploySuccessor(network.file(old.chain().id().value())));
  }

  private TestRoute closing(TestRoute route) {
    closers.add(route::close);
    return route;
  }

  /**
   * Connects two of a route's contracts in both directions, with rate limits that no test reaches.
   */
  public static void link(TestRoute one, TestRoute other) throws IOException {
    one.link(other, LARGE, ONE);
    other.link(one, LARGE, ONE);
  }

  public Pool pool(long chain, long remote) throws IOException {
    return pool(chain, remote, GasPool.BINARY);
  }

  /** Like {@link #pool(long, long)}, with the contract of release 0.5.0. */
  public Pool pool050(long chain, long remote) throws IOException {
    var released = ContractBuild.find(new Compilation("0.5.0", "prague"), "GasPool");
    return pool(chain, remote, released.orElseThrow().creation());
  }

  private Pool pool(long chain, long remote, String code) throws IOException {
    ChainFile file = file(chain);
    ChainClient client = ChainClient.connect(file);
    closers.add(client::close);
    Wallet sponsor = Wallet.open(client, 0);
    String address =
        client.deploy(
            sponsor,
            code,
            List.of(new Address(file.outbox().toHex()), new Address(sponsor.address())));
    file.with(file.applications().withGasPool(BridgeAddress.fromHex(address)))
        .write(network.file(chain));
    return new Pool(client, client.load(GasPool::load, address), BigInteger.valueOf(remote));
  }

  /** Returns two open pools, the source's first. */
  public List<Pool> pools(long source, long destination) throws IOException {
    List<Pool> pools = List.of(pool(source, destination), pool(destination, source));
    pools.getFirst().open(pools.getLast());
    pools.getLast().open(pools.getFirst());
    return pools;
  }

  public ChainFile file(long chain) throws IOException {
    return ChainFile.read(network.file(chain));
  }

  @Override
  public void close() throws IOException {
    closers.forEach(Runnable::run);
    for (long id : ids) {
      file(id).with(ListedApplications.NONE).write(network.file(id));
    }
  }
}
