package dev.mallard.testnet.game;

import static dev.mallard.testnet.game.Asset.tokens;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.keys.BridgeKey;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.web3j.tx.Contract;

/**
 * The bridge on which all seeds play. The holder and the forgers have deposited each chain's token,
 * and the destination limits the payouts of both.
 */
final class GameNetwork implements AutoCloseable {
  static final BigInteger CAPACITY = tokens(100);
  static final BigInteger PER_SECOND = CAPACITY.divide(BigInteger.valueOf(86_400));

  /**
   * The validators' stakes. The forgers are the first two, and each chain's council needs two votes
   * to act.
   */
  private static final int[] STAKES = {40, 35, 25};

  private static final long FIRST_ID = 85;

  final GameChain destination;
  final GameChain source;

  /** The stream from the source, which the forgers certify. */
  final GameStream forward;

  final GameStream reverse;

  /** The destination's token, which the destination holds in escrow. */
  final Asset escrowed;

  /** The source's token, which the destination mints. */
  final Asset minted;

  final List<BridgeKey> destinationKeys;
  final List<BridgeKey> sourceKeys;
  private final BridgeKey forgedKey = Account.FORGED_VALIDATOR.key();
  private final NodelessNetwork network;
  private final Map<String, Path> keystores = new HashMap<>();
  private final Map<GameChain, String> snapshots = new HashMap<>();

  GameNetwork(NodelessNetwork network, Path temp) throws Exception {
    this.network = network;
    destination = new GameChain(network.folder().chainFile(FIRST_ID));
    source = new GameChain(network.folder().chainFile(FIRST_ID + 1));
    forward = new GameStream(source, destination);
    reverse = new GameStream(destination, source);
    escrowed = Asset.of(destination, source);
    minted = Asset.of(source, destination);
    destinationKeys = validators(destination);
    sourceKeys = validators(source);
    for (Account account : Account.values()) {
      saveKeystore(account.key(), temp);
    }
    for (BridgeKey key : Stream.concat(destinationKeys.stream(), sourceKeys.stream()).toList()) {
      saveKeystore(key, temp);
    }
    for (GameChain chain : chains()) {
      appointGuardian(chain);
      // Commands take the later of a chain's time and the machine's, so the chains stay ahead.
      chain.mineAt(Instant.now().plus(Duration.ofDays(1)));
    }
    deposit();
    limit(destination, CAPACITY, PER_SECOND);
    advance(Duration.ZERO);
    for (GameChain chain : chains()) {
      snapshots.put(chain, chain.snapshot());
    }
  }

  /** Starts the chains for a game's network. */
  static NodelessNetwork startChains(Path temp) throws IOException {
    return new NodelessNetwork(temp, FIRST_ID, STAKES);
  }

  private List<BridgeKey> validators(GameChain chain) throws IOException {
    List<BridgeKey> keys = new ArrayList<>();
    for (int i = 0; i < STAKES.length; i++) {
      Path folder = network.folder().node("node-" + chain.id + "-" + i);
      keys.add(ValidatorKeys.load(folder).bridge());
    }
    return List.copyOf(keys);
  }

  private void saveKeystore(BridgeKey key, Path folder) throws IOException {
    String address = key.address().toHex();
    keystores.put(address, Path.of(Accounts.keystore(folder, address, key)));
  }

  private void appointGuardian(GameChain chain) throws IOException {
    String council = chain.council.getContractAddress();
    chain.fund(council);
    for (String account : keystores.keySet()) {
      chain.fund(account);
    }
    for (Contract part : List.of(chain.outbox, chain.inbox, chain.bridge)) {
      chain.send(council, part, chain.bridge.setGuardian(Account.GUARDIAN.address()));
    }
  }

  /**
   * Makes the holder's and the forgers' initial deposits. After each, the StakeRegistry stores the
   * stream's accumulator, which a later claim for that deposit needs as proof.
   */
  private void deposit() throws Exception {
    for (Asset asset : assets()) {
      GameChain home = asset.home();
      for (Account account : List.of(Account.HOLDER, Account.FORGER, Account.FORGER)) {
        String owner = account.address();
        var approval = asset.token().approve(home.bridge.getContractAddress(), tokens(1_000_000));
        home.send(owner, asset.token(), approval);
        assertTrue(asset.transfer(home, owner, tokens(account == Account.HOLDER ? 9_000 : 1_500)));
        home.send(owner, home.registry, home.registry.noteAcc(asset.away().id));
      }
    }
    assertTrue(forward.relay(sourceKeys) && reverse.relay(destinationKeys));
    forward.relay(sourceKeys);
  }

  /** Limits the payouts of both tokens on a chain. */
  void limit(GameChain chain, BigInteger capacity, BigInteger perSecond) throws Exception {
    for (Asset asset : assets()) {
      String token = asset.on(chain).getContractAddress();
      var call = chain.bridge.setLimit(token, other(chain).id, capacity, perSecond);
      chain.send(chain.bridge.admin().send(), chain.bridge, call);
    }
  }

  /** Makes a key the administrator of both chains, in place of their councils. */
  void appointAdministrator() throws IOException {
    for (GameChain chain : chains()) {
      for (Contract part : List.of(chain.outbox, chain.inbox, chain.bridge)) {
        var call = chain.bridge.setAdmin(Account.ADMINISTRATOR.address());
        chain.send(chain.council.getContractAddress(), part, call);
      }
    }
  }

  /** Returns both chains to their state before the first seed. */
  void reset() throws IOException {
    for (GameChain chain : chains()) {
      chain.revert(snapshots.get(chain));
      snapshots.put(chain, chain.snapshot());
    }
  }

  List<GameChain> chains() {
    return List.of(destination, source);
  }

  GameChain chain(long id) {
    return id == FIRST_ID ? destination : source;
  }

  GameChain other(GameChain chain) {
    return chain.equals(source) ? destination : source;
  }

  /** Returns the forgers' two bonded keys, and the key of the sets that they invent. */
  List<BridgeKey> forgerKeys() {
    return List.of(sourceKeys.get(0), sourceKeys.get(1), forgedKey);
  }

  List<Asset> assets() {
    return List.of(escrowed, minted);
  }

  /** Returns the folder with both chain files. */
  Path folder() {
    return network.folder().root();
  }

  Path keystore(BridgeKey key) {
    return keystores.get(key.address().toHex());
  }

  /** Returns the later of the two chains' times. */
  Instant now() throws IOException {
    return Collections.max(List.of(source.now(), destination.now()));
  }

  /** Sets both clocks to the same time, at least this much later, and finalizes all blocks. */
  void advance(Duration time) throws IOException {
    Instant target = now().plus(time).plusSeconds(1);
    for (GameChain chain : chains()) {
      chain.mineAt(target);
    }
  }

  @Override
  public void close() {
    Stream.of(source, destination).forEach(GameChain::close);
  }
}
