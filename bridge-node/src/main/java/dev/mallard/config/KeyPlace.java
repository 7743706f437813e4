package dev.mallard.config;

import dev.mallard.certify.BridgeKeystore;
import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.RemoteKey;
import dev.mallard.certify.SignatureScheme;
import dev.mallard.chain.http.CaFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Where a validator's bridge key is kept. */
public sealed interface KeyPlace {
  /**
   * Makes it ready to sign.
   *
   * @throws IOException if that can't be on this machine; a signer elsewhere may still be away
   */
  BridgeSigner open(SignatureScheme scheme) throws IOException;

  /** In an encrypted Web3 keystore on this machine. */
  record Keystore(Path file, Path passwordFile) implements KeyPlace {
    @Override
    public BridgeSigner open(SignatureScheme scheme) throws IOException {
      return BridgeKeystore.load(file, passwordFile, scheme);
    }
  }

  /**
   * At an HTTP signer, which knows it by its public key.
   *
   * @param ca the only CAs that may certify the signer; empty for those that the JVM trusts
   */
  record Signer(URI url, Bytes publicKey, Optional<CaFile> ca) implements KeyPlace {
    /** Without a private CA. */
    public Signer(URI url, Bytes publicKey) {
      this(url, publicKey, Optional.empty());
    }

    @Override
    public BridgeSigner open(SignatureScheme scheme) {
      return open(scheme, RemoteKey.ANSWER_MAX);
    }

    /** Returns the key, with a timeout for each signature. */
    public RemoteKey open(SignatureScheme scheme, Duration answerMax) {
      return new RemoteKey(
          url, publicKey, scheme, answerMax, new SignerTransport(url, ca, answerMax));
    }
  }
}
