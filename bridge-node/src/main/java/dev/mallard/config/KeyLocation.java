package dev.mallard.config;

import dev.mallard.chain.http.CaFile;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.RemoteKey;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** The location of a validator's bridge key: a local keystore or a remote signer. */
public sealed interface KeyLocation {
  /**
   * Returns a signer for the key. This call does not contact a remote signer, so it succeeds even
   * if that signer is unreachable.
   *
   * @throws IOException if the key cannot be opened on this machine
   */
  BridgeSigner open(SignatureScheme scheme) throws IOException;

  /** A key in an encrypted Web3 keystore on this machine. */
  record Keystore(Path file, Path passwordFile) implements KeyLocation {
    @Override
    public BridgeSigner open(SignatureScheme scheme) throws IOException {
      return BridgeKeystore.load(file, passwordFile, scheme);
    }
  }

  /**
   * A key held by an HTTP signer, which identifies it by its public key.
   *
   * @param ca the only CAs trusted for the signer's TLS certificate, or empty to use those that the
   *     JVM trusts
   */
  record Signer(URI url, Bytes publicKey, Optional<CaFile> ca) implements KeyLocation {
    /**
     * Creates the location of a remote signer whose TLS certificate is verified with the CAs that
     * the JVM trusts.
     */
    public Signer(URI url, Bytes publicKey) {
      this(url, publicKey, Optional.empty());
    }

    @Override
    public BridgeSigner open(SignatureScheme scheme) {
      return open(scheme, RemoteKey.DEFAULT_TIMEOUT);
    }

    /**
     * Returns a client that signs through this remote signer, with the given timeout for each
     * signing request.
     */
    public RemoteKey open(SignatureScheme scheme, Duration timeout) {
      return open(scheme, timeout, ConfigKey.IDENTITY_SIGNER);
    }

    /** Returns a client whose errors refer to the given configuration key or option. */
    public RemoteKey open(SignatureScheme scheme, Duration timeout, String setting) {
      return new RemoteKey(url, publicKey, scheme, new SignerTransport(url, ca, timeout, setting));
    }
  }
}
