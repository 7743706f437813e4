package dev.mallard.chain.etcd.share;

import dev.mallard.chain.generated.sharing.SharingProto;
import org.apache.tuweni.bytes.Bytes;

/**
 * A cluster's answer to a probe, the message by which a mirror's standby cluster asks for the
 * primary's current revision before a failover ({@link QuietCheck}).
 *
 * @param probe the probe's id: the asking cluster's revision in which it was made; 0 for none
 * @param revision the answering cluster's revision in which the probe arrived
 */
record ProbeAnswer(long probe, long revision) {
  static ProbeAnswer read(Bytes bytes) {
    return of(Protos.parse(SharingProto.Hello.parser(), bytes));
  }

  static ProbeAnswer of(SharingProto.Hello hello) {
    return new ProbeAnswer(hello.getAnsweredProbe(), hello.getAnsweredRevision());
  }

  SharingProto.Hello.Builder toProto() {
    return SharingProto.Hello.newBuilder().setAnsweredProbe(probe).setAnsweredRevision(revision);
  }
}
