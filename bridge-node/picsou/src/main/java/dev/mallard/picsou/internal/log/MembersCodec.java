package dev.mallard.picsou.internal.log;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Encodes a cluster's members: its id in 8 bytes, a {@link TableUpdate}, and each member's
 * endpoint. The update and each endpoint follow their length, which has 2 bytes.
 */
public final class MembersCodec {
  private MembersCodec() {}

  /** Encodes members. */
  public static byte[] encode(Registry members) {
    List<byte[]> parts = new ArrayList<>();
    parts.add(update(1, members.table()).payload().toArray());
    members
        .entries()
        .forEach(entry -> parts.add(entry.endpoint().getBytes(StandardCharsets.UTF_8)));
    ByteBuffer out =
        ByteBuffer.allocate(
            Long.BYTES + parts.stream().mapToInt(part -> Character.BYTES + part.length).sum());
    out.putLong(members.table().rsm().value());
    parts.forEach(part -> out.putChar((char) part.length).put(part));
    return out.array();
  }

  /**
   * Decodes a buffer's remaining bytes, which may be untrusted.
   *
   * @throws IllegalArgumentException if they are not the result of {@link #encode}
   */
  public static Registry decode(ByteBuffer in) {
    try {
      RsmId id = new RsmId(in.getLong());
      StakeTable table =
          TableUpdate.read(id, systemEntry(1, Bytes.wrap(part(in))))
              .orElseThrow(MembersCodec::malformed);
      List<RegistryEntry> entries = new ArrayList<>();
      for (Validator validator : table.validators()) {
        entries.add(new RegistryEntry(validator, new String(part(in), StandardCharsets.UTF_8)));
      }
      if (in.hasRemaining()) {
        throw malformed();
      }
      return new Registry(table, entries);
    } catch (BufferUnderflowException truncated) {
      throw malformed();
    }
  }

  private static byte[] part(ByteBuffer in) {
    byte[] part = new byte[in.getChar()];
    in.get(part);
    return part;
  }

  private static IllegalArgumentException malformed() {
    return new IllegalArgumentException("these bytes are not the members of a cluster");
  }

  /** Returns the entry with which a chain would announce these members. They never expire. */
  static OutboxEntry update(long index, StakeTable table) {
    return systemEntry(index, TableUpdate.write(table, Long.MAX_VALUE));
  }

  private static OutboxEntry systemEntry(long index, Bytes payload) {
    return new OutboxEntry(
        index, Bytes.EMPTY, Bytes.EMPTY, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload);
  }
}
