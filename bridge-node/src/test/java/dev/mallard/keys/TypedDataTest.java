package dev.mallard.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.ContactDigest;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.IntroductionDigest;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.crypto.StructuredDataEncoder;
import org.web3j.utils.Numeric;

/** Checks the EIP-712 digests against web3j's independent encoder. */
class TypedDataTest {
  private static final BridgeAddress INBOX =
      BridgeAddress.fromHex("0x5fbdb2315678afecb367f032d93f642f64180aa3");
  private static final Attestation ATTESTATION =
      new Attestation(Blocks.STREAM, new Epoch(3), 17, 40, Blocks.hash(0xabc), Blocks.hash(0xdef));

  @Test
  @Tag("CERT-1")
  void attestationsAreHashedAsEip712Says() throws Exception {
    String json =
        String.format(
            java.util.Locale.ROOT,
            """
            {"types": {
              "EIP712Domain": [{"name":"name","type":"string"},{"name":"version","type":"string"},
                {"name":"chainId","type":"uint256"},{"name":"verifyingContract","type":"address"}],
              "Attestation": [{"name":"source","type":"uint64"},{"name":"destination","type":"uint64"},
                {"name":"epoch","type":"uint64"},{"name":"sequence","type":"uint64"},{"name":"count","type":"uint64"},
                {"name":"acc","type":"bytes32"},{"name":"header","type":"bytes32"}]},
             "primaryType": "Attestation",
             "domain": {"name":"Mallard","version":"1","chainId":31338,"verifyingContract":"%s"},
             "message": {"source":31337,"destination":31338,"epoch":3,"sequence":17,"count":40,"acc":"%s","header":"%s"}}
            """,
            INBOX.toHex(),
            Blocks.hash(0xabc).toHex(),
            Blocks.hash(0xdef).toHex());
    assertEquals(
        Numeric.toHexString(new StructuredDataEncoder(json).hashStructuredData()),
        new AttestationDigest(new RsmId(31338), INBOX).of(ATTESTATION).toHex());
  }

  @Test
  @Tag("CERT-1")
  void aNamedOutboxIsTheSaltOfDomainVersion2() throws Exception {
    BridgeAddress outbox = new RsmId(0xb0c5).asAddress();
    String json =
        String.format(
            java.util.Locale.ROOT,
            """
            {"types": {
              "EIP712Domain": [{"name":"name","type":"string"},{"name":"version","type":"string"},
                {"name":"chainId","type":"uint256"},{"name":"verifyingContract","type":"address"},
                {"name":"salt","type":"bytes32"}],
              "Attestation": [{"name":"source","type":"uint64"},{"name":"destination","type":"uint64"},
                {"name":"epoch","type":"uint64"},{"name":"sequence","type":"uint64"},{"name":"count","type":"uint64"},
                {"name":"acc","type":"bytes32"},{"name":"header","type":"bytes32"}]},
             "primaryType": "Attestation",
             "domain": {"name":"Mallard","version":"2","chainId":31338,"verifyingContract":"%s","salt":"0x%064x"},
             "message": {"source":31337,"destination":31338,"epoch":3,"sequence":17,"count":40,"acc":"%s","header":"%s"}}
            """,
            INBOX.toHex(),
            0xb0c5,
            Blocks.hash(0xabc).toHex(),
            Blocks.hash(0xdef).toHex());
    assertEquals(
        Numeric.toHexString(new StructuredDataEncoder(json).hashStructuredData()),
        new AttestationDigest(new RsmId(31338), INBOX, Optional.of(outbox))
            .of(ATTESTATION)
            .toHex());
  }

  @Test
  @Tag("ACK-1")
  void acksAreHashedAsEip712Says() throws Exception {
    String json =
        """
        {"types": {
          "EIP712Domain": [{"name":"name","type":"string"},{"name":"version","type":"string"},
            {"name":"chainId","type":"uint256"}],
          "Ack": [{"name":"source","type":"uint64"},{"name":"destination","type":"uint64"},
            {"name":"epoch","type":"uint64"},{"name":"cumulative","type":"uint64"}]},
         "primaryType": "Ack",
         "domain": {"name":"Mallard","version":"1","chainId":31337},
         "message": {"source":31337,"destination":31338,"epoch":2,"cumulative":99}}
        """;
    assertEquals(
        Numeric.toHexString(new StructuredDataEncoder(json).hashStructuredData()),
        new AckDigest(new RsmId(31337)).of(Blocks.STREAM, new Epoch(2), 99).toHex());
  }

  @Test
  @Tag("DLV-3")
  void anotherChainOrInboxIsAnotherDigest() {
    assertNotEquals(
        new AttestationDigest(new RsmId(31338), INBOX).of(ATTESTATION),
        new AttestationDigest(new RsmId(1), INBOX).of(ATTESTATION));
    assertNotEquals(
        new AttestationDigest(new RsmId(31338), INBOX).of(ATTESTATION),
        new AttestationDigest(new RsmId(31338), BridgeAddress.ZERO).of(ATTESTATION));
  }

  @Test
  @Tag("ACK-1")
  void cacheNeverReturnsTheDigestOfAnotherAck() {
    StreamId other = new StreamId(Blocks.STREAM.source(), new RsmId(77));
    AckDigest cached = new AckDigest(new RsmId(31337));
    for (int round = 0; round < 2; round++) {
      for (long cumulative = 0; cumulative < 300; cumulative++) {
        for (long epoch = 1; epoch <= 2; epoch++) {
          for (StreamId stream : List.of(Blocks.STREAM, other)) {
            assertEquals(
                new AckDigest(new RsmId(31337)).of(stream, new Epoch(epoch), cumulative),
                cached.of(stream, new Epoch(epoch), cumulative));
          }
        }
      }
    }
  }

  @Test
  @Tag("CERT-1")
  void cacheNeverReturnsTheDigestOfAnotherAttestation() {
    AttestationDigest cached = new AttestationDigest(new RsmId(31338), INBOX);
    for (int round = 0; round < 2; round++) {
      for (long sequence = 1; sequence < 300; sequence++) {
        for (long count = sequence; count < sequence + 2; count++) {
          Attestation attestation =
              new Attestation(
                  Blocks.STREAM, new Epoch(3), sequence, count, Blocks.hash(1), Blocks.hash(2));
          assertEquals(
              new AttestationDigest(new RsmId(31338), INBOX).of(attestation),
              cached.of(attestation));
        }
      }
    }
  }

  @Test
  @Tag("EPOCH-6")
  void introductionsAreHashedAsEip712Says() throws Exception {
    String json =
        String.format(
            java.util.Locale.ROOT,
            """
            {"types": {
              "EIP712Domain": [{"name":"name","type":"string"},{"name":"version","type":"string"},
                {"name":"chainId","type":"uint256"}],
              "Introduction": [{"name":"tlsKey","type":"bytes32"},
                {"name":"calledChain","type":"uint64"},{"name":"calledKey","type":"address"},
                {"name":"signsFor","type":"Domain[]"}],
              "Domain": [{"name":"chain","type":"uint64"},{"name":"inbox","type":"address"}]},
             "primaryType": "Introduction",
             "domain": {"name":"Mallard","version":"1","chainId":31338},
             "message": {"tlsKey":"%s","calledChain":31337,"calledKey":"%s",
               "signsFor":[{"chain":31337,"inbox":"%s"},{"chain":31338,"inbox":"%s"}]}}
            """,
            Blocks.hash(0xabc).toHex(),
            Validators.key(1).address(),
            INBOX,
            Validators.INBOX);
    Introduction introduction =
        new Introduction(
            new RsmId(31338),
            new ReplicaId(new RsmId(31337), Validators.key(1).address()),
            SigningDomain.ordered(
                List.of(
                    new SigningDomain(new RsmId(31338), Validators.INBOX),
                    new SigningDomain(new RsmId(31337), INBOX))));
    assertEquals(
        Numeric.toHexString(new StructuredDataEncoder(json).hashStructuredData()),
        IntroductionDigest.of(introduction, Blocks.hash(0xabc)).toHex());
  }

  @Test
  @Tag("EPOCH-6")
  void contactsAreHashedAsEip712SaysAndGenuineOnlyIfTheirOwnerSignedThem() throws Exception {
    String json =
        String.format(
            java.util.Locale.ROOT,
            """
            {"types": {
              "EIP712Domain": [{"name":"name","type":"string"},{"name":"version","type":"string"},
                {"name":"chainId","type":"uint256"}],
              "Contact": [{"name":"key","type":"address"},{"name":"endpoint","type":"string"},
                {"name":"writtenMillis","type":"uint64"}]},
             "primaryType": "Contact",
             "domain": {"name":"Mallard","version":"1","chainId":31338},
             "message": {"key":"%s","endpoint":"node.example:7001","writtenMillis":99}}
            """,
            Validators.key(1).address());
    Contact contact =
        new Contact(
            new ReplicaId(new RsmId(31338), Validators.key(1).address()),
            new Endpoint("node.example", 7001),
            99);
    assertEquals(
        Numeric.toHexString(new StructuredDataEncoder(json).hashStructuredData()),
        KeccakAccumulator.keccak(ContactDigest.text(contact)).toHex());

    SignatureScheme scheme = SignatureSchemes.fastest();
    byte[] text = ContactDigest.text(contact);
    assertTrue(
        ContactDigest.isGenuine(new SignedContact(contact, Validators.key(1).sign(text)), scheme));
    assertFalse(
        ContactDigest.isGenuine(new SignedContact(contact, Validators.key(2).sign(text)), scheme));
  }
}
