package dev.mallard.testnet.sim.mutants;

import dev.mallard.stake.Hash32;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.store.journal.StoreWrite;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.wire.PeerMessage;
import java.util.List;
import java.util.Map;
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
            CollectorMutants.all(),
            QuackMutants.all(),
            queues(),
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
            "a quack takes u stake instead of more than u",
            MachineMutants.sender(MutatedTables::oneLess)),
        new NamedMutant(
            "quack-at-one",
            "the ack of one replica lets the source forget",
            MachineMutants.sender(MutatedTables::faultFree)),
        new NamedMutant(
            "quack-by-heads",
            "acks are counted by heads and not by stake",
            MachineMutants.sender(MutatedTables::equalStakes)),
        new NamedMutant(
            "complaint-at-r",
            "complaints of r stake open a resend round",
            MachineMutants.sender(MutatedTables::oneByzantineLess)),
        new NamedMutant(
            "announcements-believed",
            "what one sender says was quacked is fetched",
            MachineMutants.receiver(MutatedTables::faultFree)),
        new NamedMutant(
            "certificate-of-half",
            "attestations of just over half the stake are taken for a certificate",
            MachineMutants.certifier(MutatedTables::crashOnly)),
        new NamedMutant(
            "certificate-by-heads",
            "the certifier counts heads and not stake",
            MachineMutants.certifier(MutatedTables::equalStakes)),
        new NamedMutant(
            "verify-by-heads",
            "the receiver counts signers and not their stake",
            MachineMutants.verifier(MutatedTables::equalStakes)));
  }

  private static List<NamedMutant> schedules() {
    return List.of(
        new NamedMutant(
            "rotation-skips",
            "the last receiver is left out of the rotation",
            MachineMutants.schedule(MachineMutants::skippingLastReceiver)),
        new NamedMutant(
            "pair-lost",
            "the walk over resend pairs ends one pair early",
            MachineMutants.schedule(MachineMutants::withoutLastPair)),
        new NamedMutant(
            "equal-stakes-lost",
            "a resend pair with equal stake is lost in scaling",
            MachineMutants.schedule(MachineMutants::equalStakesLost)),
        new NamedMutant(
            "same-pair-for-ever",
            "every resend round belongs to the first pair",
            MachineMutants.schedule(MachineMutants::firstPairOnly)),
        new NamedMutant(
            "other-quantum",
            "replicas apportion another number of slots than was agreed",
            ValueMutants.parameters(ValueMutants::otherQuantum)));
  }

  private static List<NamedMutant> parameters() {
    return List.of(
        new NamedMutant(
            "window-unchecked",
            "four windows are in flight",
            ValueMutants.parameters(ValueMutants::wideWindow)),
        new NamedMutant(
            "impatient",
            "bundles count as lost before an ack can be there",
            ValueMutants.parameters(ValueMutants::shortLossTimeout)),
        new NamedMutant(
            "fetches-too-much",
            "who catches up asks for more than a batch",
            ValueMutants.parameters(ValueMutants::oversizedFetches)),
        new NamedMutant(
            "retention-short",
            "inbound bundles are dropped one too early",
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
            "attestations leave before the high-water mark is durable",
            JournalMutants.completingEarly(StoreWrite.HighWater.class)),
        new NamedMutant(
            "no-high-water",
            "the high-water mark is not written",
            JournalMutants.without(StoreWrite.HighWater.class)),
        new NamedMutant(
            "never-forgets",
            "what was executed long ago is never dropped from the disk",
            JournalMutants.without(StoreWrite.InboundDropped.class)),
        new NamedMutant(
            "evidence-lost",
            "proofs of equivocation are not kept",
            JournalMutants.without(StoreWrite.Evidence.class)),
        new NamedMutant(
            "accumulator-forgotten",
            "after a restart the accumulator is reset",
            JournalMutants.wrapping(
                j -> JournalMutants.withAlteredRecovery(j, Mutants::withoutAccumulator))),
        new NamedMutant(
            "sequence-skipped",
            "after a restart a bundle number is left out",
            JournalMutants.wrapping(
                j -> JournalMutants.withAlteredRecovery(j, Mutants::aheadByOne))),
        new NamedMutant(
            "outbound-forgotten",
            "what was built and not quacked is forgotten at a restart",
            JournalMutants.wrapping(
                j -> JournalMutants.withAlteredRecovery(j, Mutants::withoutOutbound))));
  }

  private static List<NamedMutant> messages() {
    return List.of(
        new NamedMutant(
            "phi-off-by-one",
            "the phi-list is shifted by one bundle",
            MessageMutants.sending(MessageMutants::phiOffByOne)),
        new NamedMutant(
            "ack-one-ahead",
            "acks name the bundle that is expected, not the last one held",
            MessageMutants.sending(MessageMutants::oneAhead)),
        new NamedMutant(
            "no-broadcast",
            "what crossed is not shown to local peers",
            MessageMutants.sending(MessageMutants::noBroadcast)),
        new NamedMutant(
            "broadcast-passed-on",
            "local copies are broadcast once more",
            MessageMutants.rebroadcasting()),
        new NamedMutant(
            "acks-to-one",
            "acks do not rotate over the source",
            MessageMutants.sending(MessageMutants::acksToOne)),
        new NamedMutant(
            "no-announcements",
            "senders never say how far they are",
            MessageMutants.without(PeerMessage.AnnounceMessage.class)),
        new NamedMutant(
            "sends-twice",
            "whatever crosses is sent twice",
            MessageMutants.repeating(2, PeerMessage.BundleMessage.class)),
        new NamedMutant(
            "other-epoch-taken",
            "replicas take certificates of another epoch's validators",
            EpochMutants.acceptingOtherEpoch()),
        new NamedMutant(
            "signatures-unbound",
            "signatures are not compared with what was signed",
            MessageMutants.unboundSignatures()));
  }

  private static List<NamedMutant> controlTraffic() {
    return List.of(
        new NamedMutant(
            "acks-repeated",
            "every ack is told five times",
            MessageMutants.repeating(5, PeerMessage.AckMessage.class)),
        new NamedMutant(
            "acks-each-tick",
            "an ack leaves with every tick, news or not",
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
            "the last attestation is told to all again with every tick",
            ControlTrafficMutants.eachTick(PeerMessage.AttestationMessage.class::isInstance)),
        new NamedMutant(
            "announces-each-tick",
            "the last announcement is told again with every tick",
            ControlTrafficMutants.eachTick(PeerMessage.AnnounceMessage.class::isInstance)));
  }

  private static List<NamedMutant> queues() {
    return List.of(
        new NamedMutant(
            "inbox-unbounded",
            "a loop takes whatever peers send, however much waits",
            QueueMutants.unboundedLoopQueue()),
        new NamedMutant(
            "copies-unbounded",
            "unverified copies are kept, however many bytes they have",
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
            "a peer is served as often as it asks",
            CatchUpMutants.servingUnlimited()),
        new NamedMutant(
            "serves-everything",
            "a peer that asks for some bundles is shown all that follow too",
            CatchUpMutants.servingEverything()),
        new NamedMutant(
            "fetches-unquacked",
            "what was only announced is fetched from local peers",
            CatchUpMutants.announcedIsQuacked()),
        new NamedMutant(
            "asks-everybody",
            "who catches up asks all its peers at once for the same",
            CatchUpMutants.fetchingFromAllPeers()));
  }

  private static List<NamedMutant> chains() {
    return List.of(
        new NamedMutant(
            "hasty-reader",
            "the newest block is taken for final",
            ChainMutants.latestAsFinalized()),
        new NamedMutant(
            "logs-believed", "what an RPC left out is not noticed", ChainMutants.trustingReader()),
        new NamedMutant(
            "never-takes-over",
            "nobody submits in another's place",
            ValueMutants.takeover(1_000_000)),
        new NamedMutant(
            "deadlines-in-blocks",
            "back-off and takeover wait for blocks, which an idle chain does not produce",
            ValueMutants.blocksOnly()),
        new NamedMutant(
            "everybody-submits",
            "every replica submits everything",
            MachineMutants.allReplicasSubmit()),
        new NamedMutant(
            "sent-forgotten",
            "after a crash between sending and recording, what was sent is sent again at once",
            MachineMutants.sentForgotten()),
        new NamedMutant(
            "inbox-recounts",
            "the Inbox executes again what it has executed",
            ChainMutants.contracts(ChainMutants::reexecuting)),
        new NamedMutant(
            "inbox-trusts",
            "the Inbox takes any certificate",
            ChainMutants.contracts(ChainMutants::acceptingAnyCertificate)),
        new NamedMutant(
            "refunds-always",
            "a receipt refunds whatever it says",
            ChainMutants.contracts(ChainMutants::refundingAlways)));
  }

  private static List<NamedMutant> epochs() {
    return List.of(
        new NamedMutant(
            "epochs-endless",
            "former validators are trusted beyond the end of their epoch",
            TableMutants.endlessEpochs()),
        new NamedMutant(
            "inbox-timeless",
            "the Inbox takes certificates of former validators",
            ChainMutants.contracts(ChainMutants::acceptingAnyEpoch)),
        new NamedMutant(
            "formers-untold",
            "who validates no more hears no acks for what it still sends",
            MessageMutants.notSendingToFormer(PeerMessage.AckMessage.class)),
        new NamedMutant(
            "only-neighbours-asked",
            "what no present neighbour has is fetched from nobody: neither from those who left nor from the source",
            MessageMutants.fetchingFromCurrentLocalsOnly()),
        new NamedMutant(
            "renewals-unasked",
            "bundles certified by an expired validator set are not re-signed",
            MessageMutants.without(PeerMessage.RenewMessage.class)),
        new NamedMutant(
            "epochs-forgotten",
            "after a restart it is not known who certifies",
            JournalMutants.without(StoreWrite.Stakes.class)),
        new NamedMutant(
            "certifiers-of-today",
            "what was built in a former epoch is certified by those who validate now",
            TableMutants.certifierOfNewestEpoch()),
        new NamedMutant(
            "schedule-of-today",
            "what was built in a former epoch crosses by today's schedule",
            TableMutants.scheduleOfNewestEpoch()),
        new NamedMutant(
            "acks-of-formers",
            "acks weigh as in the first epoch, whoever validates now",
            TableMutants.acksOfFirstEpoch()),
        new NamedMutant(
            "announcements-of-formers",
            "announcements weigh as in the first epoch, whoever validates now",
            TableMutants.announcementsOfFirstEpoch()),
        new NamedMutant(
            "turns-of-formers",
            "turns to submit stay with those of the first epoch",
            TableMutants.turnsOfFirstEpoch()),
        new NamedMutant(
            "schedule-of-formers",
            "whatever is built crosses, and is resent, by the first epoch's schedule",
            TableMutants.scheduleOfFirstEpoch()),
        new NamedMutant(
            "inbox-unheard",
            "a node does not adopt the current validator set from its own Inbox",
            EpochMutants.ignoringInboxEpoch()),
        new NamedMutant(
            "leavers-stop-at-once",
            "who validates no more says nothing from that moment on",
            MessageMutants.silentAfterExit(PeerMessage.class)),
        new NamedMutant(
            "leavers-sign-nothing",
            "who validates no more does not attest what was built in its epoch",
            MessageMutants.silentAfterExit(PeerMessage.AttestationMessage.class)),
        new NamedMutant(
            "leavers-send-nothing",
            "who validates no more neither sends nor serves bundles",
            MessageMutants.silentAfterExit(PeerMessage.BundleMessage.class)),
        new NamedMutant(
            "leavers-unheard",
            "what those say who validate no more is passed over",
            MessageMutants.ignoringFormer()));
  }

  private static List<NamedMutant> remoteChainMixUps() {
    return List.of(
        new NamedMutant(
            "outbox-of-another",
            "a node reads the Outbox towards another chain",
            RemoteChainMutants.wrongOutbox()),
        new NamedMutant(
            "inbox-of-another",
            "a node takes deliveries of another chain for those of this one",
            RemoteChainMutants.wrongInbox()),
        new NamedMutant(
            "records-of-another",
            "a node goes on with what it remembers of another chain",
            RemoteChainMutants.wrongRecords()),
        new NamedMutant(
            "speaks-for-another",
            "a chain's replicas are trusted about the traffic with another one",
            RemoteChainMutants.wrongSender()));
  }

  private static RecoveredSource withoutAccumulator(RecoveredSource original) {
    return Altered.of(
        original, "cursor", original.cursor().map(read -> Altered.of(read, "acc", Hash32.ZERO)));
  }

  private static RecoveredSource aheadByOne(RecoveredSource original) {
    long last = original.lastSequence() == 0 ? 0 : original.lastSequence() + 1;
    return Altered.of(original, "lastSequence", last);
  }

  private static RecoveredSource withoutOutbound(RecoveredSource original) {
    return Altered.of(original, Map.of("acks", Map.of(), "outbound", List.of()));
  }
}
