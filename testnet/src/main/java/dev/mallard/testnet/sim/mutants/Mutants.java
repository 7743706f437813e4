package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.certify.Collectors;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.wire.PeerMessage;
import java.util.List;
import java.util.stream.Stream;

/** The catalogue of mutants: plausible bugs, each of which the simulator must detect. */
public final class Mutants {
  private Mutants() {}

  public static List<NamedMutant> all() {
    return Stream.of(
            thresholds(),
            schedules(),
            parameters(),
            disks(),
            messages(),
            controlTraffic(),
            collectors(),
            quacks(),
            queues(),
            FlowMutants.all(),
            catchUp(),
            chains(),
            epochs(),
            remoteChainMixUps())
        .flatMap(List::stream)
        .toList();
  }

  private static List<NamedMutant> thresholds() {
    return List.of(
        new NamedMutant(
            "quack-at-u",
            "a quack needs only u stake instead of u + 1",
            MachineMutants.sender(MutatedTables::withULoweredByOne)),
        new NamedMutant(
            "quack-at-one",
            "a single replica's ack lets the source discard a bundle",
            MachineMutants.sender(MutatedTables::faultFree)),
        new NamedMutant(
            "quack-by-heads",
            "acks are counted per replica instead of by stake",
            MachineMutants.sender(MutatedTables::equalStakes)),
        new NamedMutant(
            "complaint-at-r",
            "loss reports by r stake, instead of r + 1, start a resend round",
            MachineMutants.sender(MutatedTables::withRLoweredByOne)),
        new NamedMutant(
            "announcements-believed",
            "a single sender's announcement of a quack triggers a fetch",
            MachineMutants.receiver(MutatedTables::faultFree)),
        new NamedMutant(
            "certificate-of-half",
            "attestations by just over half of the stake form a certificate",
            MachineMutants.certifier(MutatedTables::crashOnly)),
        new NamedMutant(
            "certificate-by-heads",
            "the certifier counts signers instead of stake",
            MachineMutants.certifier(MutatedTables::equalStakes)),
        new NamedMutant(
            "verify-by-heads",
            "the receiver counts signers instead of stake",
            MachineMutants.verifier(MutatedTables::equalStakes)));
  }

  private static List<NamedMutant> schedules() {
    return List.of(
        new NamedMutant(
            "rotation-skips",
            "the rotation skips the last receiver",
            MachineMutants.schedule(MachineMutants::skippingLastReceiver)),
        new NamedMutant(
            "pair-lost",
            "the resend order omits its last pair",
            MachineMutants.schedule(MachineMutants::withoutLastPair)),
        new NamedMutant(
            "equal-stakes-lost",
            "the resend order drops a pair after a sender and receiver with equal stake",
            MachineMutants.schedule(MachineMutants::withoutPairsAfterEqualStakes)),
        new NamedMutant(
            "same-pair-for-ever",
            "the first pair makes every resend",
            MachineMutants.schedule(MachineMutants::firstPairOnly)),
        new NamedMutant(
            "other-quantum",
            "replicas apportion one more schedule slot than agreed",
            ValueMutants.parameters(ValueMutants::quantumPlusOne)));
  }

  private static List<NamedMutant> parameters() {
    return List.of(
        new NamedMutant(
            "window-unchecked",
            "the send window is four times its limit",
            ValueMutants.parameters(ValueMutants::wideWindow)),
        new NamedMutant(
            "impatient",
            "bundles count as lost before an ack can arrive",
            ValueMutants.parameters(ValueMutants::shortLossTimeout)),
        new NamedMutant(
            "fetches-too-much",
            "a replica that is catching up requests more than one batch",
            ValueMutants.parameters(ValueMutants::oversizedFetches)),
        new NamedMutant(
            "retention-short",
            "inbound bundles are pruned one bundle too early",
            ValueMutants.retention(-1)));
  }

  private static List<NamedMutant> disks() {
    return List.of(
        new NamedMutant(
            "ack-before-fsync",
            "bundles are acknowledged before they are durable",
            JournalMutants.completingEarly(StoreWrite.Inbound.class)),
        new NamedMutant(
            "sign-before-fsync",
            "attestations are sent before the high-water mark is durable",
            JournalMutants.completingEarly(StoreWrite.HighWater.class)),
        new NamedMutant(
            "no-high-water",
            "the high-water mark is not written",
            JournalMutants.without(StoreWrite.HighWater.class)),
        new NamedMutant(
            "never-forgets",
            "executed bundles are never pruned from disk",
            JournalMutants.without(StoreWrite.InboundDropped.class)),
        new NamedMutant(
            "evidence-lost",
            "evidence of equivocation is not stored",
            JournalMutants.without(StoreWrite.Evidence.class)),
        new NamedMutant(
            "accumulator-forgotten",
            "after a restart the accumulator is reset",
            JournalMutants.wrapping(
                j -> JournalMutants.withAlteredRecovery(j, JournalMutants::withoutAccumulator))),
        new NamedMutant(
            "sequence-skipped",
            "after a restart a bundle number is skipped",
            JournalMutants.wrapping(
                j -> JournalMutants.withAlteredRecovery(j, JournalMutants::aheadByOne))),
        new NamedMutant(
            "outbound-forgotten",
            "a restart loses the bundles that are built but not yet quacked",
            JournalMutants.wrapping(
                j -> JournalMutants.withAlteredRecovery(j, JournalMutants::withoutOutbound))));
  }

  private static List<NamedMutant> messages() {
    return List.of(
        new NamedMutant(
            "phi-off-by-one",
            "the phi-list is shifted by one bundle",
            MessageMutants.sending(MessageMutants::phiOffByOne)),
        new NamedMutant(
            "ack-one-ahead",
            "acks name the next expected bundle, not the last one held",
            MessageMutants.sending(MessageMutants::oneAhead)),
        new NamedMutant(
            "no-broadcast",
            "bundles from the source are not broadcast to local peers",
            MessageMutants.sending(MessageMutants::noBroadcast)),
        new NamedMutant(
            "broadcast-passed-on",
            "local copies are broadcast once more",
            Replacing.perRun(MessageMutants::rebroadcasting)),
        new NamedMutant(
            "acks-to-one",
            "acks go only to the first source replica",
            MessageMutants.sending(MessageMutants::acksToOne)),
        new NamedMutant(
            "no-announcements",
            "senders never announce their progress",
            MessageMutants.without(PeerMessage.AnnounceMessage.class)),
        new NamedMutant(
            "sends-twice",
            "every bundle is sent to the remote chain twice",
            MessageMutants.repeating(2, PeerMessage.BundleMessage.class)),
        new NamedMutant(
            "other-epoch-taken",
            "replicas accept certificates of another epoch's validators",
            Replacing.perRun(EpochMutants::acceptingOtherEpoch)),
        new NamedMutant(
            "signatures-unbound",
            "signatures are not verified against the signed digest",
            MessageMutants.unboundSignatures()));
  }

  private static List<NamedMutant> controlTraffic() {
    return List.of(
        new NamedMutant(
            "acks-repeated",
            "every ack is sent five times",
            MessageMutants.repeating(5, PeerMessage.AckMessage.class)),
        new NamedMutant(
            "acks-each-tick",
            "an ack is sent on every tick, even if nothing has changed",
            ValueMutants.parameters(ValueMutants::ackingEachTick)),
        new NamedMutant(
            "down-unseen",
            "a replica stands in for a peer that is up",
            ControlTrafficMutants.seeingAsDisconnected(0)),
        new NamedMutant(
            "phi-of-all",
            "the phi-list begins at the first bundle and grows with the stream",
            MessageMutants.sending(ControlTrafficMutants::phiFromFirstBundle)),
        new NamedMutant(
            "attests-each-tick",
            "the last attestation is resent on every tick",
            ControlTrafficMutants.eachTick(PeerMessage.AttestationMessage.class::isInstance)),
        new NamedMutant(
            "announces-each-tick",
            "the last announcement is resent on every tick",
            ControlTrafficMutants.eachTick(PeerMessage.AnnounceMessage.class::isInstance)));
  }

  private static List<NamedMutant> collectors() {
    return List.of(
        new NamedMutant(
            "attests-to-all",
            "attestations go to every peer even in a large validator set",
            CollectorMutants.routing(original -> Routing.ALL_TO_ALL)),
        new NamedMutant(
            "sender-skipped",
            "the scheduled sender gets no attestations, as if it were suspected to be down",
            CollectorMutants.attestingTo(rank -> rank != 0)),
        new NamedMutant(
            "never-widens",
            "attestations go to the first collectors only",
            CollectorMutants.attestingTo(rank -> rank >= 0 && rank < Collectors.FIRST_STAGE_SIZE)),
        new NamedMutant(
            "never-shares",
            "collectors do not share certificates",
            MessageMutants.without(PeerMessage.CertificateMessage.class)),
        new NamedMutant(
            "shares-each-tick",
            "the last certificate is shared again on every tick",
            ControlTrafficMutants.eachTick(PeerMessage.CertificateMessage.class::isInstance)),
        new NamedMutant(
            "collectors-believed",
            "a collector's certificate needs only half of the stake",
            CollectorMutants.acceptingHalfTheStake()),
        new NamedMutant(
            "conflicts-unrelayed",
            "an attestation that conflicts with the replica's own bundle is not relayed",
            CollectorMutants.withoutConflictsOf(1)),
        new NamedMutant(
            "evidence-unshared",
            "evidence of equivocation is not shared with peers",
            CollectorMutants.withoutConflictsOf(2)));
  }

  private static List<NamedMutant> quacks() {
    return List.of(
        new NamedMutant(
            "shared-quack-unverified",
            "the signatures of a quack that a local peer shares are not checked",
            QuackMutants.unverified()),
        new NamedMutant(
            "shared-quack-short",
            "a collector shares a quack with one ack too few",
            MessageMutants.sending(QuackMutants::withoutAnAck)),
        new NamedMutant(
            "shared-quack-repeated",
            "a collector shares its last quack again on every tick",
            ControlTrafficMutants.eachTick(PeerMessage.QuackMessage.class::isInstance)),
        new NamedMutant(
            "acks-beside-collectors",
            "acks for a collector also go to every other source replica",
            MessageMutants.sending(QuackMutants::toAllSources)),
        new NamedMutant(
            "never-polls",
            "with collectors, senders never request acks",
            MessageMutants.sending(QuackMutants::withoutPolls)),
        new NamedMutant(
            "last-turn-first",
            "with collectors, resend pairs are tried in reverse order",
            QuackMutants.reversedResendOrder()));
  }

  private static List<NamedMutant> queues() {
    return List.of(
        new NamedMutant(
            "inbox-unbounded",
            "an event loop queues peer messages without a limit",
            QueueMutants.unboundedLoopQueue()),
        new NamedMutant(
            "copies-unbounded",
            "unverified bundle copies are kept without a byte limit",
            QueueMutants.unboundedCopies()),
        new NamedMutant(
            "attested-unbounded",
            "attestations are kept, however far ahead their bundle is",
            QueueMutants.unboundedAttestations()));
  }

  private static List<NamedMutant> catchUp() {
    return List.of(
        new NamedMutant(
            "serves-unlimited",
            "fetches are served without a rate limit",
            CatchUpMutants.servingUnlimited()),
        new NamedMutant(
            "serves-everything",
            "a fetch is served with all later bundles too",
            CatchUpMutants.servingEverything()),
        new NamedMutant(
            "fetches-unquacked",
            "bundles that are announced but not quacked are fetched from local peers",
            CatchUpMutants.announcedIsQuacked()),
        new NamedMutant(
            "asks-everybody",
            "a replica that is catching up sends each fetch to all its peers",
            CatchUpMutants.fetchingFromAllPeers()));
  }

  private static List<NamedMutant> chains() {
    return List.of(
        new NamedMutant(
            "hasty-reader",
            "the latest block is treated as finalized",
            ChainMutants.latestAsFinalized()),
        new NamedMutant(
            "logs-believed",
            "logs that an RPC omits go undetected",
            ChainMutants.ignoringMissingLogs()),
        new NamedMutant(
            "never-takes-over",
            "no replica takes over another's delivery turn",
            ValueMutants.takeover(1_000_000)),
        new NamedMutant(
            "deadlines-in-blocks",
            "back-off and takeover wait for blocks, which an idle chain does not produce",
            ValueMutants.blocksOnly()),
        new NamedMutant(
            "everybody-submits",
            "every replica submits every delivery",
            MachineMutants.allReplicasSubmit()),
        new NamedMutant(
            "sent-forgotten",
            "after a crash between sending and recording, pending deliveries are resubmitted at"
                + " once",
            MachineMutants.forgettingPendingDeliveries()),
        new NamedMutant(
            "inbox-recounts",
            "the Inbox executes entries again",
            ChainMutants.contracts(ChainMutants::reexecuting)),
        new NamedMutant(
            "inbox-trusts",
            "the Inbox accepts any certificate",
            ChainMutants.contracts(ChainMutants::acceptingAnyCertificate)),
        new NamedMutant(
            "refunds-always",
            "every receipt causes a refund, whatever the outcome",
            ChainMutants.contracts(ChainMutants::refundingAlways)));
  }

  private static List<NamedMutant> epochs() {
    return List.of(
        new NamedMutant(
            "epochs-endless",
            "former validators are trusted beyond the end of their epoch",
            EpochMutants.endlessEpochs()),
        new NamedMutant(
            "inbox-timeless",
            "the Inbox accepts certificates of former validators",
            ChainMutants.contracts(ChainMutants::acceptingAnyEpoch)),
        new NamedMutant(
            "formers-untold",
            "former validators get no acks for the bundles that they still send",
            MessageMutants.notSendingToFormer(PeerMessage.AckMessage.class)),
        new NamedMutant(
            "only-neighbours-asked",
            "bundles are fetched only from current local validators, never from former ones or from"
                + " the source",
            MessageMutants.fetchingFromCurrentLocalsOnly()),
        new NamedMutant(
            "renewals-unasked",
            "bundles certified by an expired validator set are not re-signed",
            MessageMutants.without(PeerMessage.RenewMessage.class)),
        new NamedMutant(
            "epochs-forgotten",
            "learned validator sets are lost on restart",
            JournalMutants.without(StoreWrite.Stakes.class)),
        new NamedMutant(
            "certifiers-of-today",
            "bundles of an earlier epoch are certified by the current validator set",
            EpochMutants.certifierOfNewestEpoch()),
        new NamedMutant(
            "schedule-of-today",
            "bundles of an earlier epoch are sent by the current epoch's schedule",
            EpochMutants.scheduleOfNewestEpoch()),
        new NamedMutant(
            "acks-of-formers",
            "acks are always weighted by the first epoch's validator set",
            EpochMutants.acksOfFirstEpoch()),
        new NamedMutant(
            "announcements-of-formers",
            "announcements are always weighted by the first epoch's validator set",
            EpochMutants.announcementsOfFirstEpoch()),
        new NamedMutant(
            "turns-of-formers",
            "delivery turns are always assigned by the first epoch's validator set",
            EpochMutants.turnsOfFirstEpoch()),
        new NamedMutant(
            "schedule-of-formers",
            "all bundles are sent and resent by the first epoch's schedule",
            EpochMutants.scheduleOfFirstEpoch()),
        new NamedMutant(
            "inbox-unheard",
            "a node does not adopt the current validator set from its own Inbox",
            EpochMutants.ignoringInboxEpoch()),
        new NamedMutant(
            "leavers-stop-at-once",
            "a validator stops sending as soon as it leaves the set",
            MessageMutants.silentAfterExit(PeerMessage.class)),
        new NamedMutant(
            "leavers-sign-nothing",
            "a former validator does not attest the bundles of its epoch",
            MessageMutants.silentAfterExit(PeerMessage.AttestationMessage.class)),
        new NamedMutant(
            "leavers-send-nothing",
            "a former validator neither sends nor serves bundles",
            MessageMutants.silentAfterExit(PeerMessage.BundleMessage.class)),
        new NamedMutant(
            "leavers-unheard",
            "messages from former validators are ignored",
            MessageMutants.ignoringFormer()));
  }

  private static List<NamedMutant> remoteChainMixUps() {
    return List.of(
        new NamedMutant(
            "outbox-of-another",
            "a node reads the Outbox stream to the wrong remote chain",
            RemoteChainMutants.wrongOutbox()),
        new NamedMutant(
            "inbox-of-another",
            "a node reads the Inbox state of the wrong remote chain",
            RemoteChainMutants.wrongInbox()),
        new NamedMutant(
            "records-of-another",
            "after a restart a node loads the stored state of the wrong remote chain",
            RemoteChainMutants.wrongRecords()),
        new NamedMutant(
            "speaks-for-another",
            "one remote chain's replicas are trusted about another chain's streams",
            RemoteChainMutants.wrongSender()));
  }
}
