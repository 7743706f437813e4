package dev.mallard.chain.kit;

import static dev.mallard.chain.kit.RemoteChain.keys;
import static dev.mallard.chain.kit.RemoteChain.message;
import static dev.mallard.chain.kit.RemoteChain.messages;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Submission;
import dev.mallard.chain.kit.RemoteChain.Draft;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.crypto.Credentials;

/**
 * Extends {@link ConnectorKit} with the invalid deliveries that a chain with Byzantine validators
 * must reject. Each test also submits a valid delivery, so a chain that rejects everything fails
 * too.
 */
public abstract class VerifyingConnectorKit extends ConnectorKit {
  private static final Epoch SECOND = new Epoch(2);
  private static final RsmId THIRD_CHAIN = new RsmId(987_654);

  @Override
  protected abstract VerifyingChain open(Path folder) throws Exception;

  @Test
  @Tag("CERT-2")
  final void aWrongSignerIsRejected() throws Exception {
    List<Credentials> own = keys(Epoch.FIRST);
    assertRejected(
        "a key outside the set", first().withKeys(List.of(own.get(0), keys(SECOND).get(1))));
    assertRejected("one key in two places", first().withKeys(List.of(own.get(0), own.get(0))));
    assertAccepted(first());
  }

  @Test
  @Tag("CERT-2")
  final void tooLittleStakeIsRejected() throws Exception {
    assertRejected("three of four validators with 60 % of the stake", first().withSigners(1, 2, 3));
    assertRejected("the largest validator alone", first().withSigners(0));
    assertAccepted(first().withSigners(0, 2, 3));
  }

  @Test
  @Tag("OUT-1")
  final void anAlteredEntryIsRejected() throws Exception {
    OutboxEntry e = message(1);
    Bytes from = e.sender();
    Bytes to = e.recipient();
    long gas = e.gasLimit();
    long end = e.deadlineSeconds();
    for (OutboxEntry altered :
        List.of(
            e.withPayload(Bytes.of(8)),
            e.at(1, OutboxEntry.RECEIPT),
            new OutboxEntry(1, to, to, gas, e.flags(), end, e.fee(), e.payload()),
            new OutboxEntry(1, from, from, gas, e.flags(), end, e.fee(), e.payload()),
            new OutboxEntry(1, from, to, gas + 1, e.flags(), end, e.fee(), e.payload()),
            new OutboxEntry(1, from, to, gas, e.flags(), 0, e.fee(), e.payload()),
            new OutboxEntry(1, from, to, gas, e.flags(), end, BigInteger.ONE, e.payload()))) {
      assertRejected("the altered entry " + altered, first().withFirstEntry(altered));
    }
    assertAccepted(first());
  }

  @Test
  @Tag("CERT-1")
  final void aCertificateForAnotherInboxIsRejected() throws Exception {
    RemoteChain own = remote();
    BridgeAddress otherInbox = THIRD_CHAIN.asAddress();
    StreamId otherChain = new StreamId(own.incoming().source(), THIRD_CHAIN);
    assertRejected(
        "a certificate for another Inbox",
        first().withDomain(new RemoteChain(own.incoming(), otherInbox, own.outbox())));
    assertRejected(
        "a certificate for the same address on another chain",
        first().withDomain(new RemoteChain(otherChain, own.inbox(), own.outbox())));
    assertAccepted(first());
  }

  @Test
  @Tag("EPOCH-1")
  final void anOldEpochIsRejected() throws Exception {
    List<OutboxEntry> stream = changeValidators(Long.MAX_VALUE);
    assertRejected("the replaced set", remote().draft(stream, 2, Epoch.FIRST));
    assertRejected(
        "the replaced set in the new epoch's name",
        remote().draft(stream, 2, SECOND).withKeys(keys(Epoch.FIRST)));
    assertAccepted(remote().draft(stream, 2, SECOND));
  }

  /**
   * The announced set has already expired when it arrives, so the test need not advance a clock.
   */
  @Test
  @Tag("EPOCH-5")
  final void anExpiredSetIsRejected() throws Exception {
    List<OutboxEntry> stream = changeValidators(/* endSeconds= */ 1);
    assertRejected("an expired set", remote().draft(stream, 2, SECOND));
  }

  @Test
  @Tag("EPOCH-1")
  final void validatorsChangeExactlyAtTheirAnnouncement() throws Exception {
    List<OutboxEntry> stream =
        List.of(remote().announcement(1, SECOND, Long.MAX_VALUE), message(2));
    assertRejected("a set that announces itself", remote().draft(stream.subList(0, 1), 1, SECOND));
    if (!((VerifyingChain) chain()).ignoresBuriedAnnouncements()) {
      assertRejected("the old set beyond the announcement", remote().draft(stream, 1, Epoch.FIRST));
      changeValidators(Long.MAX_VALUE);
    } else {
      assertAccepted(remote().draft(stream, 1, Epoch.FIRST));
      assertEquals(Epoch.FIRST, inbox().epoch(), "a buried announcement changed the epoch");
      stream =
          List.of(
              stream.get(0),
              stream.get(1),
              remote().announcement(3, SECOND, Long.MAX_VALUE),
              message(4));
      assertAccepted(remote().draft(stream.subList(0, 3), 3, Epoch.FIRST));
    }
    assertEquals(SECOND, inbox().epoch());
    chain().makeFinal();
    assertEquals(
        remote().validators(SECOND),
        connector().remoteStakeTable(remote().incoming().source(), SECOND));
    assertAccepted(remote().draft(stream, stream.size(), SECOND));
  }

  @Test
  @Tag("OUT-1")
  final void aForeignAccumulatorIsRejected() throws Exception {
    StreamId own = remote().incoming();
    assertAccepted(remote().draft(messages(1), 1, Epoch.FIRST));
    List<OutboxEntry> fork = List.of(message(1).withPayload(Bytes.of(8)), message(2));
    StreamId other = new StreamId(THIRD_CHAIN, own.destination());
    assertRejected(
        "the accumulator of another history", second().withAcc(RemoteChain.acc(own, fork)));
    assertRejected(
        "the accumulator of another stream", second().withAcc(RemoteChain.acc(other, messages(2))));
    assertAccepted(second());
    assertEquals(RemoteChain.acc(own, messages(2)), inbox().acc());
  }

  private RemoteChain remote() {
    return ((VerifyingChain) chain()).remote();
  }

  private Draft first() {
    return remote().draft(messages(2), 1, Epoch.FIRST);
  }

  private Draft second() {
    return remote().draft(messages(2), 2, Epoch.FIRST);
  }

  /**
   * Delivers the announcement of the second validator set. Returns the stream's first two entries:
   * that announcement, and a message that is not delivered yet.
   */
  private List<OutboxEntry> changeValidators(long endSeconds) throws Exception {
    OutboxEntry announcement = remote().announcement(1, SECOND, endSeconds);
    assertAccepted(remote().draft(List.of(announcement), 1, Epoch.FIRST));
    return List.of(announcement, message(2));
  }

  private InboxState inbox() throws Exception {
    return connector().inbox(remote().incoming(), connector().heads().latest().ref());
  }

  private void assertAccepted(Draft valid) throws Exception {
    Submissions submissions = new Submissions(connector().submitter(remote().incoming()));
    assertTrue(submissions.mined(valid.signed()).success(), "a valid delivery failed");
    assertEquals(valid.signed().lastIndex(), inbox().count());
  }

  /**
   * Asserts that an invalid delivery does not advance the Inbox. The chain may reject it
   * immediately, or let its transaction fail.
   */
  private void assertRejected(String what, Draft invalid) throws Exception {
    long before = inbox().count();
    var submitter = connector().submitter(remote().incoming());
    Submission submission = submitter.submit(invalid.signed());
    if (submission instanceof Submission.Sent sent) {
      new Submissions(submitter).settled(sent);
    } else {
      assertInstanceOf(Submission.Refused.class, submission, what);
    }
    assertEquals(before, inbox().count(), "the Inbox accepted " + what);
  }
}
