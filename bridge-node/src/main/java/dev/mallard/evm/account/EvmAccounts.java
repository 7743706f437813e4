package dev.mallard.evm.account;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.config.input.Eip55;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.family.account.AccountClient;
import dev.mallard.family.account.Accounts;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/** Addresses, balances and payments on EVM chains. */
public final class EvmAccounts implements Accounts {
  @Override
  public String label() {
    return "Address";
  }

  @Override
  public String addressOf(BridgeAddress key) {
    return Eip55.checksummed(key);
  }

  @Override
  public boolean resemblesAddress(String text) {
    return text.matches("0[xX].*|[0-9a-fA-F]+");
  }

  @Override
  public Optional<String> accountOf(AccountKey key) {
    return key instanceof BridgeKey own ? Optional.of(addressOf(own.address())) : Optional.empty();
  }

  @Override
  public String requireAccountOf(AccountKey key) throws IOException {
    return addressOf(key.secp256k1().address());
  }

  @Override
  public String parseAddress(String text) {
    return Eip55.checksummed(Eip55.parse(text));
  }

  @Override
  public AccountClient connect(ChainDescriptor file) throws IOException {
    return new EvmAccountClient(ChainClient.connectChecked((ChainFile) file));
  }

  @Override
  public AccountClient connect(URI rpc) throws IOException {
    return new EvmAccountClient(EvmDetection.connect(rpc, ChainProfile.NONE));
  }
}
