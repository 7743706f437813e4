package dev.mallard.keys;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.TextFile;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.WalletFile;
import org.web3j.protocol.ObjectMapperFactory;

/**
 * Reads and writes the bridge key as a Web3 keystore (version 3), whose password is typed or kept
 * in a separate file. It does not use web3j for decryption, because web3j's scrypt needs 256 MiB of
 * heap for a keystore with geth's parameters. {@link KeyType} defines variants for Ed25519 keys.
 */
public final class BridgeKeystore {
  /** The scrypt cost parameter n for new keystores, the same as geth's. */
  public static final int WORK = 1 << 18;

  private static final int SCRYPT_R = 8;
  private static final int SALT_BYTES = 32;
  private static final int IV_BYTES = 16;

  private static final int FILE_BYTES_MAX = 64 * 1024;
  private static final int DERIVED_BYTES = 32;
  private static final int CIPHER_KEY_BYTES = 16;

  /**
   * The maximum accepted product of a keystore's scrypt parameters r and p. It bounds scrypt's
   * working buffer, which takes 128 · r · p bytes.
   */
  private static final int SCRYPT_BLOCKS_MAX = 1024;

  /**
   * The maximum accepted product of a keystore's scrypt parameters n, r and p. It is twice the
   * product of geth's parameters; deriving a key at this limit takes several seconds.
   */
  private static final int SCRYPT_WORK_MAX = 1 << 22;

  private static final int PBKDF2_ROUNDS_MAX = 10_000_000;

  private BridgeKeystore() {}

  /**
   * Decrypts a keystore with the password in a file.
   *
   * @throws IOException if a file is missing or damaged, the password is wrong, or key derivation
   *     would be too expensive
   */
  public static BridgeKey load(Path keystore, Path passwordFile, SignatureScheme scheme)
      throws IOException {
    return loadAny(keystore, passwordFile, scheme).secp256k1();
  }

  /** Like {@link #load}, but also accepts an Ed25519 key. */
  public static StoredKey loadAny(Path keystore, Path passwordFile, SignatureScheme scheme)
      throws IOException {
    return open(keystore, passwords(passwordFile), "the password in " + passwordFile, scheme);
  }

  /**
   * Decrypts a keystore with a password that the user typed.
   *
   * @throws IOException in the same cases as {@link #loadAny}
   */
  public static StoredKey open(Path keystore, String password, SignatureScheme scheme)
      throws IOException {
    return open(keystore, Passwords.typed(password), "this password", scheme);
  }

  private static StoredKey open(
      Path keystore, List<Bytes> passwords, String passwordName, SignatureScheme scheme)
      throws IOException {
    if (!Files.isReadable(keystore)) {
      throw new IOException(
          "keystore "
              + keystore
              + " cannot be read; give the path of an encrypted Web3 keystore file");
    }
    try {
      String json = TextFile.decode(TextFile.bytes(keystore, FILE_BYTES_MAX)).orElseThrow();
      WalletFile file = parse(json);
      WalletFile.Crypto crypto = file.getCrypto();
      KeyType type = KeyType.ofCipher(crypto.getCipher());
      if (file.getVersion() != 3) {
        throw new IllegalArgumentException("unsupported version");
      }
      byte[] secret = HexFormat.of().parseHex(crypto.getCiphertext());
      for (Bytes password : passwords) {
        byte[] derived = derive(keystore, crypto.getKdfparams(), password.toArray());
        if (mac(type, derived, secret).equals(Hash32.fromHex("0x" + crypto.getMac()))) {
          return verifyAddress(
              keystore, file, type.key(scheme, decrypt(type, crypto, derived, secret)));
        }
      }
      throw new IOException(
          "keystore "
              + keystore
              + " cannot be decrypted with "
              + passwordName
              + "; give the password file that belongs to it, or type it again");
    } catch (RuntimeException | GeneralSecurityException e) {
      throw new IOException(
          "keystore " + keystore + " is not a Web3 keystore file (version 3 JSON)", e);
    }
  }

  /**
   * Parses a keystore's JSON. It drops the parser's error, because that quotes the file, which may
   * hold a mnemonic or a plain key.
   */
  private static WalletFile parse(String json) {
    try {
      return ObjectMapperFactory.getObjectReader().forType(WalletFile.class).readValue(json);
    } catch (RuntimeException quoting) {
      throw new IllegalArgumentException("not the JSON of a keystore");
    }
  }

  /**
   * Returns the key after checking it against the address in the keystore, if there is one. The MAC
   * does not cover the IV, and a corrupt IV decrypts to a different but valid key.
   */
  private static StoredKey verifyAddress(Path keystore, WalletFile file, StoredKey key)
      throws IOException {
    String named = Objects.requireNonNullElse(file.getAddress(), "").replaceFirst("^0[xX]", "");
    if (!named.isEmpty() && !KeyType.address(key).equalsIgnoreCase(named)) {
      throw new IOException(
          "keystore "
              + keystore
              + " is damaged: its key does not belong to its address; restore it from a backup");
    }
    return key;
  }

  /**
   * Encrypts a key with the password in a file, and returns the keystore's JSON.
   *
   * @param work scrypt's n: {@link #WORK}, or less for a key that protects nothing of value
   */
  public static String encrypt(StoredKey key, Path passwordFile, int work, SecureRandom random)
      throws IOException {
    byte[] password = passwords(passwordFile).getFirst().toArray();
    if (new String(password, StandardCharsets.UTF_8).isBlank()) {
      throw new IOException(
          "password file " + passwordFile + " is empty; write the password on its first line");
    }
    return encrypt(key, password, work, random);
  }

  /** Encrypts a key with a password that the user typed, and returns the keystore's JSON. */
  public static String encrypt(StoredKey key, String password, int work, SecureRandom random) {
    return encrypt(key, password.getBytes(StandardCharsets.UTF_8), work, random);
  }

  private static String encrypt(StoredKey key, byte[] password, int work, SecureRandom random) {
    byte[] salt = new byte[SALT_BYTES];
    byte[] iv = new byte[IV_BYTES];
    random.nextBytes(salt);
    random.nextBytes(iv);
    KeyType type = KeyType.of(key);
    byte[] plain = key.exportPrivateKey();
    try {
      byte[] derived = new Scrypt(work, SCRYPT_R, 1).derive(password, salt, DERIVED_BYTES);
      byte[] secret = cipher(Cipher.ENCRYPT_MODE, derived, iv).doFinal(plain);
      HexFormat hex = HexFormat.of();
      return String.format(
          Locale.ROOT,
          """
          {"version": 3, "id": "%s", "address": "%s",
           "crypto": {"cipher": "%s", "cipherparams": {"iv": "%s"}, "ciphertext": "%s",
            "kdf": "scrypt", "kdfparams": {"dklen": %d, "n": %d, "r": %d, "p": 1, "salt": "%s"}, "mac": "%s"}}
          """,
          UUID.randomUUID(),
          KeyType.address(key),
          type.cipher(),
          hex.formatHex(iv),
          hex.formatHex(secret),
          DERIVED_BYTES,
          work,
          SCRYPT_R,
          hex.formatHex(salt),
          mac(type, derived, secret).toHex().substring(2));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support AES", e);
    } finally {
      Arrays.fill(plain, (byte) 0);
    }
  }

  private static Cipher cipher(int mode, byte[] derived, byte[] iv)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
    cipher.init(
        mode, new SecretKeySpec(derived, 0, CIPHER_KEY_BYTES, "AES"), new IvParameterSpec(iv));
    return cipher;
  }

  private static byte[] derive(Path keystore, Object kdfParams, byte[] password)
      throws IOException {
    if (kdfParams instanceof WalletFile.ScryptKdfParams scrypt) {
      double blocks = (double) scrypt.getR() * scrypt.getP();
      checkWork(keystore, blocks, SCRYPT_BLOCKS_MAX, "scrypt with r · p");
      checkWork(keystore, blocks * scrypt.getN(), SCRYPT_WORK_MAX, "scrypt with n · r · p");
      return new Scrypt(scrypt.getN(), scrypt.getR(), scrypt.getP())
          .derive(password, HexFormat.of().parseHex(scrypt.getSalt()), DERIVED_BYTES);
    }
    WalletFile.Aes128CtrKdfParams pbkdf2 = (WalletFile.Aes128CtrKdfParams) kdfParams;
    checkWork(keystore, pbkdf2.getC(), PBKDF2_ROUNDS_MAX, "pbkdf2 with c");
    return Scrypt.pbkdf2(
        password, HexFormat.of().parseHex(pbkdf2.getSalt()), pbkdf2.getC(), DERIVED_BYTES);
  }

  private static void checkWork(Path keystore, double requested, int max, String name)
      throws IOException {
    if (requested > max) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "keystore %s would take too long to open (%s = %.0f, at most %d); encrypt the key"
                  + " again as geth does, with scrypt n = 262144, r = 8, p = 1",
              keystore,
              name,
              requested,
              max));
    }
  }

  private static Hash32 mac(KeyType type, byte[] derived, byte[] secret) {
    Bytes macKey = Bytes.wrap(derived).slice(CIPHER_KEY_BYTES);
    return KeccakAccumulator.keccak(
        Bytes.concatenate(type.macPrefix(), macKey, Bytes.wrap(secret)).toArrayUnsafe());
  }

  private static byte[] decrypt(
      KeyType type, WalletFile.Crypto crypto, byte[] derived, byte[] secret)
      throws GeneralSecurityException {
    byte[] iv = HexFormat.of().parseHex(crypto.getCipherparams().getIv());
    byte[] plain = cipher(Cipher.DECRYPT_MODE, derived, iv).doFinal(secret);
    byte[] key = new byte[type.keyBytes()];
    System.arraycopy(plain, 0, key, key.length - plain.length, plain.length);
    return key;
  }

  private static List<Bytes> passwords(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      throw new IOException("password file " + file + " cannot be read; create it with mode 600");
    }
    return Passwords.inFile(TextFile.bytes(file, FILE_BYTES_MAX));
  }

  /**
   * Derives the candidate passwords from a password file, because tools read such files
   * differently. geth takes the bytes of the first line, Foundry's cast drops trailing white space,
   * ethers normalizes to NFKC, and earlier releases of Mallard dropped white space at both ends.
   * The keystore's MAC identifies the right candidate. A file without such ambiguities yields only
   * one.
   */
  static final class Passwords {
    private Passwords() {}

    /**
     * Returns the distinct candidate passwords for a file's content. The first candidate is the
     * file's first line, with which new keystores are encrypted.
     */
    static List<Bytes> inFile(byte[] file) {
      String lenient = new String(file, StandardCharsets.UTF_8);
      String text = TextFile.decode(file).orElse(lenient);
      String raw = firstLine(new String(file, StandardCharsets.ISO_8859_1));
      Stream<Bytes> decoded =
          Stream.of(firstLine(text), text.stripTrailing(), text.strip(), lenient.strip())
              .flatMap(password -> typed(password).stream());
      return Stream.concat(
              decoded, Stream.of(Bytes.wrap(raw.getBytes(StandardCharsets.ISO_8859_1))))
          .distinct()
          .toList();
    }

    static List<Bytes> typed(String password) {
      return Stream.of(password, Normalizer.normalize(password, Normalizer.Form.NFKC))
          .distinct()
          .map(form -> Bytes.wrap(form.getBytes(StandardCharsets.UTF_8)))
          .toList();
    }

    private static String firstLine(String text) {
      int end = text.indexOf('\n');
      String line = end < 0 ? text : text.substring(0, end);
      return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
    }
  }
}
