package dev.mallard.cli.signing;

import dev.mallard.chain.http.CaFile;
import dev.mallard.config.KeyLocation;
import dev.mallard.config.input.Urls;
import dev.mallard.keys.ExternalAccount;
import dev.mallard.keys.RemoteKey;
import dev.mallard.keys.WalletAccount;
import dev.mallard.keys.WalletRpc;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a remote signer or a wallet in place of a keystore. */
public final class SignerOptions {
  public static final List<String> NAMES =
      List.of("--signer", "--signer-key", "--signer-ca-file", "--wallet");

  @Option(
      names = "--signer",
      paramLabel = "URL",
      description = "In place of --key: a remote signer with Web3Signer's API.")
  private @Nullable String signer;

  @Option(
      names = "--signer-key",
      paramLabel = "HEX",
      description = "The public key by which --signer identifies the key.")
  private @Nullable String publicKey;

  @Option(
      names = "--signer-ca-file",
      paramLabel = "FILE",
      description = "The only CAs to trust for an https --signer or --wallet, in PEM format.")
  private @Nullable Path caFile;

  @Option(
      names = "--wallet",
      paramLabel = "[ID=]URL",
      description =
          "In place of --key, on EVM chains: the JSON-RPC URL or IPC socket of a wallet, such as Clef or Frame. With a chain ID, give it once for each chain.")
  private List<String> wallets = List.of();

  /**
   * Returns the account that the options select, if any. Sends no request.
   *
   * @param inWallet supplies the account that a wallet is to sign for
   */
  public Optional<ExternalAccount> open(
      Supplier<BridgeAddress> inWallet, Function<String, RuntimeException> usageError)
      throws IOException {
    try {
      return open(inWallet);
    } catch (IllegalArgumentException invalid) {
      throw usageError.apply(String.valueOf(invalid.getMessage()));
    }
  }

  private Optional<ExternalAccount> open(Supplier<BridgeAddress> inWallet) throws IOException {
    require(signer == null || wallets.isEmpty(), "give either --signer or --wallet");
    require((signer == null) == (publicKey == null), "give --signer and --signer-key together");
    require(
        caFile == null
            || Stream.concat(Stream.ofNullable(signer), wallets.stream())
                .anyMatch(url -> url.contains("https://")),
        "--signer-ca-file needs an https URL in --signer or --wallet");
    Optional<CaFile> ca = caFile == null ? Optional.empty() : Optional.of(CaFile.read(caFile));
    if (signer != null && publicKey != null) {
      require(
          publicKey.matches("0x\\p{XDigit}{128}"),
          "--signer-key must be 0x and 128 hex digits, as the signer lists it under /api/v1/eth1/publicKeys");
      return Optional.of(
          new KeyLocation.Signer(url("--signer", signer), Bytes.fromHexString(publicKey), ca)
              .open(SignatureSchemes.fastest(), RemoteKey.DEFAULT_TIMEOUT, "--signer"));
    }
    Map<Long, WalletRpc> byChain = new HashMap<>();
    for (String wallet : wallets) {
      int split = wallet.matches("[1-9][0-9]{0,17}=.*") ? wallet.indexOf('=') : -1;
      long chain = split < 0 ? WalletAccount.ANY_CHAIN : Long.parseLong(wallet, 0, split, 10);
      require(!byChain.containsKey(chain), "--wallet is given twice for one chain: write ID=URL");
      byChain.put(chain, new WalletRpc(transport(wallet.substring(split + 1), ca)));
    }
    return byChain.isEmpty()
        ? Optional.empty()
        : Optional.of(new WalletAccount(inWallet.get(), byChain));
  }

  private static WalletRpc.Transport transport(String location, Optional<CaFile> ca) {
    if (location.contains("://")) {
      return new WalletTransports.Http(url("--wallet", location), ca);
    }
    require(
        !location.isEmpty() && Files.exists(Path.of(location)),
        "--wallet must be a URL like http://127.0.0.1:1248, or the path of a running wallet's IPC socket");
    return new WalletTransports.Ipc(Path.of(location));
  }

  private static URI url(String option, String text) {
    try {
      return Urls.parse(text, Urls.HTTP);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(option + ": " + invalid.getMessage(), invalid);
    }
  }

  private static void require(boolean condition, String error) {
    if (!condition) {
      throw new IllegalArgumentException(error);
    }
  }
}
