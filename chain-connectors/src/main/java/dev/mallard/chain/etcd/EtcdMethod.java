package dev.mallard.chain.etcd;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.mallard.chain.generated.etcd.AlarmRequest;
import dev.mallard.chain.generated.etcd.AlarmResponse;
import dev.mallard.chain.generated.etcd.AuthRoleGetRequest;
import dev.mallard.chain.generated.etcd.AuthRoleGetResponse;
import dev.mallard.chain.generated.etcd.AuthRoleGrantPermissionRequest;
import dev.mallard.chain.generated.etcd.AuthRoleGrantPermissionResponse;
import dev.mallard.chain.generated.etcd.AuthRoleListRequest;
import dev.mallard.chain.generated.etcd.AuthRoleListResponse;
import dev.mallard.chain.generated.etcd.AuthRoleRevokePermissionRequest;
import dev.mallard.chain.generated.etcd.AuthRoleRevokePermissionResponse;
import dev.mallard.chain.generated.etcd.AuthStatusRequest;
import dev.mallard.chain.generated.etcd.AuthStatusResponse;
import dev.mallard.chain.generated.etcd.AuthenticateRequest;
import dev.mallard.chain.generated.etcd.AuthenticateResponse;
import dev.mallard.chain.generated.etcd.CompactionRequest;
import dev.mallard.chain.generated.etcd.CompactionResponse;
import dev.mallard.chain.generated.etcd.DefragmentRequest;
import dev.mallard.chain.generated.etcd.DefragmentResponse;
import dev.mallard.chain.generated.etcd.DeleteRangeRequest;
import dev.mallard.chain.generated.etcd.DeleteRangeResponse;
import dev.mallard.chain.generated.etcd.LeaseGrantRequest;
import dev.mallard.chain.generated.etcd.LeaseGrantResponse;
import dev.mallard.chain.generated.etcd.LeaseKeepAliveRequest;
import dev.mallard.chain.generated.etcd.LeaseKeepAliveResponse;
import dev.mallard.chain.generated.etcd.LeaseRevokeRequest;
import dev.mallard.chain.generated.etcd.LeaseRevokeResponse;
import dev.mallard.chain.generated.etcd.LeaseTimeToLiveRequest;
import dev.mallard.chain.generated.etcd.LeaseTimeToLiveResponse;
import dev.mallard.chain.generated.etcd.MemberAddRequest;
import dev.mallard.chain.generated.etcd.MemberAddResponse;
import dev.mallard.chain.generated.etcd.MemberListRequest;
import dev.mallard.chain.generated.etcd.MemberListResponse;
import dev.mallard.chain.generated.etcd.MemberRemoveRequest;
import dev.mallard.chain.generated.etcd.MemberRemoveResponse;
import dev.mallard.chain.generated.etcd.RangeRequest;
import dev.mallard.chain.generated.etcd.RangeResponse;
import dev.mallard.chain.generated.etcd.StatusRequest;
import dev.mallard.chain.generated.etcd.StatusResponse;
import dev.mallard.chain.generated.etcd.TxnRequest;
import dev.mallard.chain.generated.etcd.TxnResponse;
import dev.mallard.chain.generated.etcd.WatchRequest;
import dev.mallard.chain.generated.etcd.WatchResponse;

/**
 * Describes a method of etcd's gRPC API and its generated message types, for {@link
 * EtcdClient#call(EtcdMethod, MessageLite)}. Vert.x's service stubs are not used because they
 * cannot send an authentication token.
 *
 * @param <Q> the request type
 * @param <A> the response type
 * @param name the service and method name, such as {@code KV/Range}
 */
@SuppressWarnings("UnusedTypeParameter") // Q lets the compiler check the request type.
public record EtcdMethod<Q extends MessageLite, A>(String name, Parser<A> answers) {
  /** Adds a member. */
  public static final EtcdMethod<MemberAddRequest, MemberAddResponse> MEMBER_ADD =
      new EtcdMethod<>("Cluster/MemberAdd", MemberAddResponse.parser());

  /** Removes a member. */
  public static final EtcdMethod<MemberRemoveRequest, MemberRemoveResponse> MEMBER_REMOVE =
      new EtcdMethod<>("Cluster/MemberRemove", MemberRemoveResponse.parser());

  /** Lists the members. */
  public static final EtcdMethod<MemberListRequest, MemberListResponse> MEMBER_LIST =
      new EtcdMethod<>("Cluster/MemberList", MemberListResponse.parser());

  /** Reports whether authentication is enabled. Available since etcd 3.5. */
  public static final EtcdMethod<AuthStatusRequest, AuthStatusResponse> AUTH_STATUS =
      new EtcdMethod<>("Auth/AuthStatus", AuthStatusResponse.parser());

  /** Authenticates a user and returns a token. */
  public static final EtcdMethod<AuthenticateRequest, AuthenticateResponse> AUTHENTICATE =
      new EtcdMethod<>("Auth/Authenticate", AuthenticateResponse.parser());

  /** Lists a role's permissions. */
  public static final EtcdMethod<AuthRoleGetRequest, AuthRoleGetResponse> ROLE_GET =
      new EtcdMethod<>("Auth/RoleGet", AuthRoleGetResponse.parser());

  /** Lists the roles. */
  public static final EtcdMethod<AuthRoleListRequest, AuthRoleListResponse> ROLE_LIST =
      new EtcdMethod<>("Auth/RoleList", AuthRoleListResponse.parser());

  /** Lists the users. Its messages are encoded exactly like those that list the roles. */
  public static final EtcdMethod<AuthRoleListRequest, AuthRoleListResponse> USER_LIST =
      new EtcdMethod<>("Auth/UserList", AuthRoleListResponse.parser());

  /** Lists a user's roles. The request holds the user's name in place of a role's. */
  public static final EtcdMethod<AuthRoleGetRequest, AuthRoleListResponse> USER_GET =
      new EtcdMethod<>("Auth/UserGet", AuthRoleListResponse.parser());

  /** Grants a permission to a role. */
  public static final EtcdMethod<AuthRoleGrantPermissionRequest, AuthRoleGrantPermissionResponse>
      ROLE_GRANT =
          new EtcdMethod<>("Auth/RoleGrantPermission", AuthRoleGrantPermissionResponse.parser());

  /** Revokes a permission from a role. */
  public static final EtcdMethod<AuthRoleRevokePermissionRequest, AuthRoleRevokePermissionResponse>
      ROLE_REVOKE =
          new EtcdMethod<>("Auth/RoleRevokePermission", AuthRoleRevokePermissionResponse.parser());

  static final EtcdMethod<RangeRequest, RangeResponse> RANGE =
      new EtcdMethod<>("KV/Range", RangeResponse.parser());
  static final EtcdMethod<DeleteRangeRequest, DeleteRangeResponse> DELETE_RANGE =
      new EtcdMethod<>("KV/DeleteRange", DeleteRangeResponse.parser());
  static final EtcdMethod<TxnRequest, TxnResponse> TXN =
      new EtcdMethod<>("KV/Txn", TxnResponse.parser());
  static final EtcdMethod<CompactionRequest, CompactionResponse> COMPACT =
      new EtcdMethod<>("KV/Compact", CompactionResponse.parser());
  static final EtcdMethod<WatchRequest, WatchResponse> WATCH =
      new EtcdMethod<>("Watch/Watch", WatchResponse.parser());
  static final EtcdMethod<LeaseGrantRequest, LeaseGrantResponse> LEASE_GRANT =
      new EtcdMethod<>("Lease/LeaseGrant", LeaseGrantResponse.parser());
  static final EtcdMethod<LeaseRevokeRequest, LeaseRevokeResponse> LEASE_REVOKE =
      new EtcdMethod<>("Lease/LeaseRevoke", LeaseRevokeResponse.parser());
  static final EtcdMethod<LeaseKeepAliveRequest, LeaseKeepAliveResponse> LEASE_KEEP_ALIVE =
      new EtcdMethod<>("Lease/LeaseKeepAlive", LeaseKeepAliveResponse.parser());
  static final EtcdMethod<LeaseTimeToLiveRequest, LeaseTimeToLiveResponse> LEASE_TIME_TO_LIVE =
      new EtcdMethod<>("Lease/LeaseTimeToLive", LeaseTimeToLiveResponse.parser());
  static final EtcdMethod<AlarmRequest, AlarmResponse> ALARM =
      new EtcdMethod<>("Maintenance/Alarm", AlarmResponse.parser());
  static final EtcdMethod<StatusRequest, StatusResponse> STATUS =
      new EtcdMethod<>("Maintenance/Status", StatusResponse.parser());
  static final EtcdMethod<DefragmentRequest, DefragmentResponse> DEFRAGMENT =
      new EtcdMethod<>("Maintenance/Defragment", DefragmentResponse.parser());
}
