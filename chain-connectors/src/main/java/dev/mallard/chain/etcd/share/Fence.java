package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Makes a copy refuse writes, by the only means that etcd has: its roles lose the right to write
 * mirrored keys, and get it back when the copy is promoted. Roles {@code root} and {@code mallard}
 * keep theirs. What was taken is written down first, so both can be done again after a crash.
 */
final class Fence {
  private static final Set<String> EXEMPT = Set.of("root", "mallard");
  private static final int READ = 0;
  private static final int READ_WRITE = 2;

  private final EtcdClient etcd;
  private final Key takenKey;

  /** A permission of a role, as etcd has it. */
  private record Grant(String role, long type, Bytes key, Bytes end) {
    static Grant read(String role, ProtoMessage permission) {
      return new Grant(role, permission.number(1), permission.bytes(2), permission.bytes(3));
    }

    Grant readOnly() {
      return new Grant(role, READ, key, end);
    }

    ProtoWriter toRequest() {
      return new ProtoWriter()
          .text(1, role)
          .message(2, new ProtoWriter().number(1, type).bytes(2, key).bytes(3, end));
    }
  }

  Fence(Sharing sharing) {
    this.etcd = sharing.etcd();
    this.takenKey = sharing.key("fence");
  }

  /** Without authentication etcd lets everybody write. */
  boolean isPossible() throws IOException {
    return etcd.call("Auth/AuthStatus", new ProtoWriter()).flag(2);
  }

  /** Returns the roles that may not write any more. */
  List<String> raise(List<Share> shares) throws IOException {
    List<Grant> writing =
        granted().stream()
            .filter(grant -> grant.type() != READ && !EXEMPT.contains(grant.role()))
            .filter(grant ->
                shares.stream()
                    .anyMatch(
                        share -> share.keys().overlaps(KeyRange.read(grant.key(), grant.end()))))
            .toList();
    List<Grant> taken = Stream.concat(taken().stream(), writing.stream()).distinct().toList();
    ProtoWriter written = new ProtoWriter();
    taken.forEach(grant -> written.message(1, grant.toRequest()));
    etcd.commit(new Transaction().put(takenKey, written.toBytes()));
    for (Grant grant : writing) {
      leaveReading(grant);
    }
    for (Grant grant : granted()) {
      if (writing.contains(grant)) { // etcd does not always replace it
        revoke(grant);
        leaveReading(grant);
      }
    }
    return taken.stream().map(Grant::role).distinct().toList();
  }

  private void leaveReading(Grant grant) throws IOException {
    if (grant.type() == READ_WRITE) {
      change("Auth/RoleGrantPermission", grant.readOnly().toRequest());
    }
  }

  /**
   * What an administrator has revoked meanwhile stays so. Returns whether anything had been taken.
   */
  boolean lift() throws IOException {
    List<Grant> taken = taken();
    List<Grant> left = taken.isEmpty() ? List.of() : granted();
    for (Grant grant : taken) {
      if (grant.type() != READ_WRITE || left.contains(grant.readOnly())) {
        change("Auth/RoleGrantPermission", grant.toRequest());
      }
    }
    etcd.commit(new Transaction().delete(KeyRange.of(takenKey)));
    return !taken.isEmpty();
  }

  private List<Grant> granted() throws IOException {
    List<Grant> all = new ArrayList<>();
    for (ProtoMessage role :
        etcd.call("Auth/RoleList", new ProtoWriter()).messages(2, EtcdClient.REPEATED_MAX)) {
      etcd.call("Auth/RoleGet", new ProtoWriter().text(1, role.toText()))
          .messages(2, EtcdClient.REPEATED_MAX)
          .forEach(permission -> all.add(Grant.read(role.toText(), permission)));
    }
    return all;
  }

  /** Throws unless this user could {@link #lift} it. */
  void checkUser() throws IOException {
    if (!taken().isEmpty()) {
      etcd.call("Auth/RoleList", new ProtoWriter());
    }
  }

  private List<Grant> taken() throws IOException {
    return new ProtoMessage(etcd.get(takenKey).map(KeyValue::value).orElse(Bytes.EMPTY))
        .messages(1, EtcdClient.REPEATED_MAX).stream()
            .map(grant -> Grant.read(grant.text(1), grant.message(2)))
            .toList();
  }

  private void revoke(Grant grant) throws IOException {
    change(
        "Auth/RoleRevokePermission",
        new ProtoWriter().text(1, grant.role()).bytes(2, grant.key()).bytes(3, grant.end()));
  }

  /** A role or a permission may be gone meanwhile. */
  private void change(String method, ProtoWriter request) throws IOException {
    try {
      etcd.call(method, request);
    } catch (EtcdException e) {
      if (!e.says("role name not found") && !e.says("permission is not granted")) {
        throw e;
      }
    }
  }
}
