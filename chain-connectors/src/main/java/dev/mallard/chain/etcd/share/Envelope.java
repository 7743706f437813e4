package dev.mallard.chain.etcd.share;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;

/** Encodes and decodes the messages between two clusters. */
final class Envelope {
  /**
   * The maximum number of fields in a protobuf message, apart from its list of changes or shares.
   */
  private static final int FIELDS_MAX = 24;

  private static final FieldLimits FLAT_LIMITS = new FieldLimits(FIELDS_MAX, Map.of());
  private static final FieldLimits ENVELOPE_LIMITS =
      new FieldLimits(
          2,
          Map.of(
              SharingProto.Envelope.BATCH_FIELD_NUMBER,
              new FieldLimits(
                  Batch.CHANGES_MAX + FIELDS_MAX,
                  Map.of(
                      SharingProto.Batch.REACHED_FIELD_NUMBER, FLAT_LIMITS,
                      SharingProto.Batch.CHANGES_FIELD_NUMBER, FLAT_LIMITS)),
              SharingProto.Envelope.RULES_FIELD_NUMBER,
              new FieldLimits(
                  Rules.SHARES_MAX + FIELDS_MAX,
                  Map.of(SharingProto.Rules.SHARES_FIELD_NUMBER, FLAT_LIMITS)),
              SharingProto.Envelope.HELLO_FIELD_NUMBER,
              FLAT_LIMITS));

  private Envelope() {}

  /**
   * The limits on the number of fields in a message and its nested messages. The parser allocates
   * memory for every field, known or unknown, so the fields are counted before parsing ([G-4]).
   */
  private record FieldLimits(int fieldsMax, Map<Integer, FieldLimits> messages) {
    void check(CodedInputStream in) throws IOException {
      for (int fields = 1; !in.isAtEnd(); fields++) {
        int tag = in.readTag();
        int type = WireFormat.getTagWireType(tag);
        if (fields > fieldsMax || type == WireFormat.WIRETYPE_START_GROUP) {
          throw new InvalidProtocolBufferException("too many fields");
        }
        FieldLimits inner = messages.get(WireFormat.getTagFieldNumber(tag));
        if (inner != null && type == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
          int outer = in.pushLimit(in.readRawVarint32());
          inner.check(in);
          in.popLimit(outer);
        } else {
          in.skipField(tag);
        }
      }
    }
  }

  /**
   * Decodes an untrusted message from the other cluster.
   *
   * @throws IllegalArgumentException if the message is malformed or has too many fields
   */
  static SharingProto.Envelope read(Bytes payload) {
    byte[] bytes = payload.toArrayUnsafe();
    try {
      ENVELOPE_LIMITS.check(CodedInputStream.newInstance(bytes));
    } catch (IOException e) {
      throw new IllegalArgumentException("malformed protocol buffer", e);
    }
    return Protos.parse(SharingProto.Envelope.parser(), Bytes.wrap(bytes));
  }

  static Bytes of(Batch batch) {
    return Protos.bytes(SharingProto.Envelope.newBuilder().setBatch(batch.toProto()));
  }

  static Bytes of(Rules rules) {
    return Protos.bytes(SharingProto.Envelope.newBuilder().setRules(rules.toProto()));
  }

  static Bytes of(SharingProto.Hello.Builder hello) {
    return Protos.bytes(SharingProto.Envelope.newBuilder().setHello(hello));
  }
}
