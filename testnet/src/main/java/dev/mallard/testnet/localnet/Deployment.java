package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** Brings the contracts of a network onto its chains, while these mine each transaction at once. */
interface Deployment {
  /** What a validator registers. */
  record Member(ValidatorKeys keys, BigInteger stake, Endpoint endpoint) {}

  /**
   * A chain with what is to be registered on it.
   *
   * @param rpc for who opens connections of its own
   * @param makeFinal makes all blocks so far final
   * @param validators in index order
   * @param operators folders of their chain nodes, if a staking module holds their stake
   */
  record Place(
      ChainClient chain,
      URI rpc,
      MakeFinal makeFinal,
      List<Member> validators,
      List<Path> operators) {
    public Place {
      validators = List.copyOf(validators);
      operators = List.copyOf(operators);
    }
  }

  /** Blocks that are mined only when asked for don't become final by themselves. */
  @FunctionalInterface
  interface MakeFinal {
    /** Mines as many as it takes. */
    void run() throws StartFailedException;
  }

  /** Deploys and registers everything, and connects all chains; the contracts of each. */
  List<NetworkState.Contracts> deploy(List<Place> places) throws IOException, StartFailedException;
}
