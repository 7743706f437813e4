package dev.mallard.algorand.account;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.app.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.family.account.AccountClient;
import dev.mallard.family.account.Accounts;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/** Addresses, balances and payments on Algorand. */
public final class AlgorandAccounts implements Accounts {
  /** The supply of ALGO, in microALGO. */
  public static final long SUPPLY = 10_000_000_000_000_000L;

  /** Formats microALGO exactly, as in "1.5 ALGO". */
  public static String algo(long microAlgos) {
    return AlgorandChain.ALGO.exact(BigInteger.valueOf(microAlgos));
  }

  /** Returns a user's amount as a number to which fees and deposits can be added safely. */
  public static long withinSupply(BigInteger microAlgos) throws IOException {
    if (microAlgos.compareTo(BigInteger.valueOf(SUPPLY)) > 0) {
      throw new IOException(
          AlgorandChain.ALGO.exact(microAlgos) + " exceed the total supply: give amounts in ALGO");
    }
    return microAlgos.longValueExact();
  }

  @Override
  public String label() {
    return "Algorand";
  }

  @Override
  public String addressOf(BridgeAddress key) {
    return BridgeKeyAccount.address(key).toString();
  }

  /** An address has 58 characters, and an EVM address has 42. */
  @Override
  public boolean resemblesAddress(String text) {
    return text.matches("[A-Za-z0-9]{48,}");
  }

  @Override
  public Optional<String> accountOf(AccountKey key) {
    return Optional.of(requireAccountOf(key));
  }

  @Override
  public String requireAccountOf(AccountKey key) {
    return AlgorandWallet.signerOf(key).address().toString();
  }

  @Override
  public String parseAddress(String text) {
    Address address = Address.parse(text.toUpperCase(Locale.ROOT));
    if (address.equals(Address.ZERO)) {
      throw new IllegalArgumentException("it is the zero address");
    }
    return address.toString();
  }

  /** Does not check the applications, so that an unfinished deployment's payer can be funded. */
  @Override
  public AccountClient connect(ChainDescriptor descriptor) throws IOException {
    AlgorandChainFile file = (AlgorandChainFile) descriptor;
    AlgodEndpoint node;
    try {
      node = AlgodEndpoint.connect(file.rpc());
    } catch (AlgodException.Unauthorized refused) {
      throw new IOException(
          refused.getMessage()
              + ": write http://token:TOKEN@HOST:PORT into the .rpc file beside the file of chain "
              + file.id(),
          refused);
    }
    if (!node.genesisHash().equals(file.genesisHash())) {
      throw new IOException(
          ("the RPC in the file of chain " + file.id())
              + (" serves another network, " + node.network() + ": correct it"));
    }
    return new AlgorandAccountClient(node, Optional.of(file));
  }

  @Override
  public AccountClient connect(URI rpc) throws IOException {
    return new AlgorandAccountClient(AlgodEndpoint.detect(rpc), Optional.empty());
  }
}
