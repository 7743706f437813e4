package dev.mallard.chain.etcd.share;

import com.google.protobuf.MessageLite;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdMethod;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.etcd.AuthRoleGetRequest;
import dev.mallard.chain.generated.etcd.AuthRoleGrantPermissionRequest;
import dev.mallard.chain.generated.etcd.AuthRoleListRequest;
import dev.mallard.chain.generated.etcd.AuthRoleRevokePermissionRequest;
import dev.mallard.chain.generated.etcd.AuthStatusRequest;
import dev.mallard.chain.generated.etcd.AuthenticateRequest;
import dev.mallard.chain.generated.etcd.Permission;
import dev.mallard.chain.generated.fence.TakenPermissions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Makes a mirror's standby cluster reject clients' writes through role permissions, which are
 * etcd's only means to do so. Roles lose their write permissions on mirrored keys, and regain them
 * when the standby becomes the primary. The roles {@code root} and {@code mallard} are exempt. The
 * original permissions are saved first, so both removing and restoring them can be repeated after a
 * crash. A failover blocks writes to the old primary in the same way.
 */
final class WriteFence {
  private static final Set<String> EXEMPT_ROLES = Set.of("root", "mallard");

  /**
   * The problem that is reported for an old primary whose writes {@link #retire} has blocked for a
   * failover.
   */
  static final SharingStatus.Trouble RETIRED =
      new SharingStatus.Trouble(
          "this cluster was fenced for the promotion of its copy, and rejects clients' writes",
          "finish `mallard mirror promote` on the copy, and then make this cluster its copy with"
              + " `mallard mirror start`");

  private final EtcdClient etcd;
  private final Key retiredKey;
  private final Key savedGrantsKey;

  /** A permission that etcd has granted to a role. */
  private record Grant(String role, Permission permission) {
    Permission.Type type() {
      return permission.getType();
    }

    KeyRange keys() {
      return KeyRange.read(
          Bytes.wrap(permission.getKey().toByteArray()),
          Bytes.wrap(permission.getRangeEnd().toByteArray()));
    }

    Grant readOnly() {
      return new Grant(role, permission.toBuilder().setType(Permission.Type.READ).build());
    }

    AuthRoleGrantPermissionRequest toRequest() {
      return AuthRoleGrantPermissionRequest.newBuilder()
          .setRole(role)
          .setPermission(permission)
          .build();
    }
  }

  WriteFence(Sharing sharing) {
    this.etcd = sharing.etcd();
    this.savedGrantsKey = sharing.key("fence");
    this.retiredKey = sharing.key("retired");
  }

  /**
   * Returns the key that marks an old primary whose writes were blocked for a failover. Without it,
   * that cluster would look like a new primary that has not got its write permissions back yet.
   */
  Key retiredKey() {
    return retiredKey;
  }

  /**
   * Blocks clients' writes to a primary whose standby is about to take over, and marks the primary
   * as retired.
   */
  void retire(List<Share> shares) throws IOException {
    etcd.commit(new Transaction().put(retiredKey, ""));
    raise(shares);
  }

  boolean isRetired() throws IOException {
    return etcd.get(retiredKey).isPresent();
  }

  /**
   * Returns whether authentication is enabled. Without it etcd lets any client write, so a mirror's
   * standby cluster cannot be made read-only.
   */
  boolean isPossible() throws IOException {
    try {
      return etcd.call(EtcdMethod.AUTH_STATUS, AuthStatusRequest.getDefaultInstance()).getEnabled();
    } catch (EtcdException e) {
      if (!e.says("unknown method")) {
        throw e;
      }
      // etcd 3.4 has no AuthStatus method. Listing the roles fails for a user without the root
      // role, just as AuthStatus does on later versions.
      roles();
      return isAuthenticationEnabled();
    }
  }

  /**
   * Returns whether authentication is enabled on etcd 3.4, which reveals it only by the error for a
   * login without a user name.
   */
  private boolean isAuthenticationEnabled() throws IOException {
    try {
      etcd.call(EtcdMethod.AUTHENTICATE, AuthenticateRequest.getDefaultInstance());
      return true;
    } catch (EtcdException e) {
      if (e.says("authentication is not enabled")) {
        return false;
      }
      if (e.says("authentication failed")) {
        return true;
      }
      throw e;
    }
  }

  /**
   * Saves and then removes every write permission that overlaps the given mirrored prefixes, except
   * those of {@link #EXEMPT_ROLES}. Returns the roles whose permissions are saved, including those
   * from earlier calls.
   */
  List<String> raise(List<Share> shares) throws IOException {
    List<Grant> writeGrants = writeGrants(shares);
    List<Grant> saved =
        Stream.concat(savedGrants().stream(), writeGrants.stream()).distinct().toList();
    TakenPermissions written =
        TakenPermissions.newBuilder()
            .addAllGrants(saved.stream().map(Grant::toRequest).toList())
            .build();
    etcd.commit(new Transaction().put(savedGrantsKey, Bytes.wrap(written.toByteArray())));
    for (Grant grant : writeGrants) {
      downgradeToRead(grant);
    }
    for (Grant grant : currentGrants()) {
      if (writeGrants.contains(grant)) {
        // The permission is write-only, or granting read access did not replace it.
        revoke(grant);
        downgradeToRead(grant);
      }
    }
    return saved.stream().map(Grant::role).distinct().toList();
  }

  private List<Grant> writeGrants(List<Share> shares) throws IOException {
    return currentGrants().stream()
        .filter(
            grant -> grant.type() != Permission.Type.READ && !EXEMPT_ROLES.contains(grant.role()))
        .filter(grant -> shares.stream().anyMatch(share -> share.keys().overlaps(grant.keys())))
        .toList();
  }

  /**
   * Returns a remedy if clients may be able to write even after {@link #raise} has removed the
   * write permissions. The user {@code root} and users with the role {@code mallard} do not count
   * as clients.
   */
  Optional<String> gap(List<Share> shares) throws IOException {
    List<String> unfenced = new ArrayList<>();
    for (String user :
        etcd.call(EtcdMethod.USER_LIST, AuthRoleListRequest.getDefaultInstance()).getRolesList()) {
      List<String> roles =
          etcd.call(EtcdMethod.USER_GET, AuthRoleGetRequest.newBuilder().setRole(user).build())
              .getRolesList();
      if (!user.equals("root") && roles.contains("root") && !roles.contains("mallard")) {
        unfenced.add(user);
      }
    }
    if (!unfenced.isEmpty()) {
      return Optional.of(
          ("no fence stops the users " + unfenced + ", which have the role root. Give clients")
              + " another role instead, and give nodes and operators the role mallard too");
    }
    return isRaised() || !writeGrants(shares).isEmpty()
        ? Optional.empty()
        : Optional.of(
            "only the roles root and mallard can write the mirrored keys, and no fence stops those."
                + " Give its clients another role instead");
  }

  private void downgradeToRead(Grant grant) throws IOException {
    if (grant.type() == Permission.Type.READWRITE) {
      change(EtcdMethod.ROLE_GRANT, grant.readOnly().toRequest());
    }
  }

  /**
   * Restores the write permissions that {@link #raise} removed, and returns whether any had been
   * saved. A read-write permission is not restored if an operator has since revoked its remaining
   * read access.
   */
  boolean lift() throws IOException {
    List<Grant> saved = savedGrants();
    List<Grant> remaining = saved.isEmpty() ? List.of() : currentGrants();
    for (Grant grant : saved) {
      if (grant.type() != Permission.Type.READWRITE || remaining.contains(grant.readOnly())) {
        change(EtcdMethod.ROLE_GRANT, grant.toRequest());
      }
    }
    etcd.commit(
        new Transaction().delete(KeyRange.of(savedGrantsKey)).delete(KeyRange.of(retiredKey)));
    return !saved.isEmpty();
  }

  private List<Grant> currentGrants() throws IOException {
    List<Grant> all = new ArrayList<>();
    for (String role : roles()) {
      etcd.call(EtcdMethod.ROLE_GET, AuthRoleGetRequest.newBuilder().setRole(role).build())
          .getPermissionsList()
          .forEach(permission -> all.add(new Grant(role, permission)));
    }
    return all;
  }

  /**
   * Throws if there are saved write permissions for {@link #lift} to restore, but the connected
   * etcd user is not allowed to manage roles.
   */
  void checkUser() throws IOException {
    if (isRaised()) {
      roles();
    }
  }

  /** Returns whether any role has lost a permission that {@link #lift} would restore. */
  boolean isRaised() throws IOException {
    return !savedGrants().isEmpty();
  }

  private List<String> roles() throws IOException {
    return etcd.call(EtcdMethod.ROLE_LIST, AuthRoleListRequest.getDefaultInstance()).getRolesList();
  }

  private List<Grant> savedGrants() throws IOException {
    Bytes stored = etcd.get(savedGrantsKey).map(KeyValue::value).orElse(Bytes.EMPTY);
    return TakenPermissions.parseFrom(stored.toArrayUnsafe()).getGrantsList().stream()
        .map(grant -> new Grant(grant.getRole(), grant.getPermission()))
        .toList();
  }

  private void revoke(Grant grant) throws IOException {
    change(
        EtcdMethod.ROLE_REVOKE,
        AuthRoleRevokePermissionRequest.newBuilder()
            .setRole(grant.role())
            .setKey(grant.permission().getKey())
            .setRangeEnd(grant.permission().getRangeEnd())
            .build());
  }

  /** Changes a permission, and ignores the error if the role or permission no longer exists. */
  private <Q extends MessageLite> void change(EtcdMethod<Q, ?> method, Q request)
      throws IOException {
    try {
      etcd.call(method, request);
    } catch (EtcdException e) {
      if (!e.says("role name not found") && !e.says("permission is not granted")) {
        throw e;
      }
    }
  }
}
