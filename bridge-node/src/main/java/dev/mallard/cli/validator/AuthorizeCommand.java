package dev.mallard.cli.validator;

import dev.mallard.chain.AtomicFile;
import dev.mallard.chain.TextFile;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.signing.SignerOptions;
import dev.mallard.config.input.PrivateKeys;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.ExternalAccount;
import dev.mallard.keys.WalletAccount;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code mallard validator authorize}: signs, offline, a consensus validator's statement that lets
 * an owner account manage its bridge membership.
 */
@Command(
    name = "authorize",
    description = {
      "Let an owner account manage a chain validator's bridge membership, on Sonic or QBFT chains.",
      "Run it where the validator's key is. With a local chain file and --key it uses no network, and the file it writes holds no"
          + " secret."
    },
    footer = {
      "",
      "The owner then runs `mallard validator join --authorization FILE`. A later",
      "authorization replaces an earlier one, so a lost owner key can be replaced."
    })
final class AuthorizeCommand extends BaseCommand {
  @Parameters(
      paramLabel = "CHAIN",
      converter = ChainSource.class,
      description = "The chain file written by `mallard deploy`." + ChainSource.HELP)
  private Path chainFile = Path.of("");

  @Option(
      names = "--owner",
      paramLabel = "ADDRESS",
      required = true,
      description = "The account that will register the bridge key, and may replace it.")
  private String ownerText = "";

  @Option(
      names = "--key",
      paramLabel = "FILE",
      converter = Converters.SecretPath.class,
      description =
          "The validator's key, as a keystore or as 64 hex digits: on QBFT its node key, on Sonic"
              + " the account that holds its self-stake.")
  private @Nullable Path keyFile;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "A one-line file with the keystore's password.")
  private @Nullable Path passwordFile;

  @Mixin private SignerOptions signerOptions = new SignerOptions();

  @Option(
      names = "--validator",
      paramLabel = "ADDRESS",
      description =
          "In place of --key: write unsigned EIP-712 typed data for this validator, to sign with"
              + " another tool. With --wallet: the account that signs.")
  private @Nullable String validator;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      required = true,
      description = "The file to write. It must not exist.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws IOException {
    require(
        Stream.of("--key", "--validator", "--signer").filter(this::isGiven).count() == 1,
        "give either --key or --validator, or --signer");
    Optional<ExternalAccount> external =
        signerOptions.open(this::validatorAddress, this::usageError);
    ChainDescriptor chain = Families.read(chainFile);
    // Reject a kind of chain without authorizations first, because its addresses may not parse as
    // --owner.
    Optional<String> unsupported =
        Families.of(chain).traits().texts().whyUnsupported(Feature.AUTHORIZATIONS);
    require(unsupported.isEmpty(), unsupported.orElse(""));
    BridgeAddress owner = address("--owner", ownerText);
    require(!owner.equals(BridgeAddress.ZERO), "--owner must not be the zero address");
    // A mistyped --out must not overwrite a key.
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(file + " exists already: name another file");
    }

    Optional<? extends AccountKey> key = keyFile == null ? external : Optional.of(open(keyFile));
    BridgeAddress signer = key.isPresent() ? key.get().evmAddress() : validatorAddress();
    Authorization unsigned =
        new Authorization(
            chain.id(),
            chain.registry(),
            signer,
            owner,
            Instant.now().getEpochSecond(),
            Optional.empty());
    AtomicFile.write(file, (key.isPresent() ? sign(unsigned, key.get()) : unsigned).toJson());
    return done(
        file
            + " lets "
            + owner.toHex()
            + " act for validator "
            + signer.toHex()
            + " in the registry "
            + chain.registry().toHex()
            + " of "
            + chain.label()
            + (key.isPresent() ? "." : ", once it is signed."),
        "Next, on the bridge machine: mallard validator join --authorization "
            + file
            + (key.isPresent() ? "" : " --signature HEX")
            + " --key OWNER.json");
  }

  private BridgeAddress validatorAddress() {
    if (validator == null) {
      throw usageError("--wallet needs --validator");
    }
    return address("--validator", validator);
  }

  private static Authorization sign(Authorization unsigned, AccountKey key) throws IOException {
    if (key instanceof WalletAccount account) {
      long chain = unsigned.chain().value();
      return unsigned.withSignature(
          account
              .on(chain)
              .signTypedData(chain, account.evmAddress(), unsigned.toJson())
              .toHexString());
    }
    return unsigned.signedBy(key.bridgeSigner());
  }

  private BridgeKey open(Path key) throws IOException {
    if (Files.notExists(key)) {
      throw new IOException(key + " does not exist");
    }
    String text = TextFile.read(key);
    if (text.strip().startsWith("{")) {
      return TransactionOptions.open(Terminal.ofProcess(), key, passwordFile);
    }
    try {
      return PrivateKeys.parse(text, SignatureSchemes.fastest());
    } catch (IllegalArgumentException invalid) {
      throw new IOException(
          key + " is neither a keystore nor a private key: " + invalid.getMessage(), invalid);
    }
  }
}
