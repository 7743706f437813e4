// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Inbox} from "../Inbox.sol";
import {Outbox} from "../Outbox.sol";
import {Limit, RateLimit} from "../RateLimit.sol";
import {IOutboxErrors} from "../app/IOutbox.sol";

/// @title A route's roles, and its links with the route's contracts on other chains
abstract contract RouteLinks is IOutboxErrors {
    using RateLimit for Limit;

    /// @notice A `Closed` link carries nothing. Its first transfer makes an `Open` link `Used`, and so permanent. Closing
    /// a used link leaves it `Draining`: it takes no new transfer, but still pays and refunds.
    enum Stage {
        Closed,
        Open,
        Used,
        Draining
    }

    /// @dev One slot, because every transfer reads it.
    /// @param decimals those of the token on the other chain
    /// @param isLocking whether the other chain locks the token
    /// @param gas what the peer gets for a transfer
    /// @param checkedUntil the time before which a transfer need not check the validator sets again
    /// @param sendBits an amount with no more bits is within `sendMax`, so its transfer need not read the limit
    struct Link {
        address peer;
        uint8 decimals;
        bool isLocking;
        bool isPaused;
        uint24 gas;
        uint32 checkedUntil;
        uint8 sendBits;
        Stage stage;
    }

    /// @notice The gas that a transfer gets on its destination, until the issuer sets more. A rejection gets twice as much.
    uint24 public constant ARRIVAL_GAS = 200_000;
    uint24 public constant ARRIVAL_GAS_MAX = 1_000_000;
    uint8 internal constant DECIMALS_MAX = 36;

    // The getters have the names that all of Mallard's contracts use.
    // solhint-disable immutable-vars-naming
    Outbox public immutable outbox;
    Inbox public immutable inbox;
    /// @notice This chain's id.
    uint64 public immutable chain;
    // solhint-enable immutable-vars-naming
    /// @dev The minor version of the Outbox, which decides the views that it has.
    uint16 private immutable CORE_MINOR;

    mapping(uint64 other => Link) internal linkWith;
    mapping(uint64 other => Limit) internal limits;
    uint64[] internal linked;
    /// @dev Zero while no chain is known to lock the token.
    uint64 private lockingChain;

    /// @notice The contract to which this one has handed its token; zero for none.
    address public successor;
    /// @notice Whether this contract is a successor that does not have the token yet.
    bool public awaitsHandOver;

    /// @notice The account that sets up the route, and that holders trust.
    address public issuer;
    /// @notice The account that may pause and cancel besides the issuer; zero for none.
    address public guardian;
    /// @notice The account that confirms waiting payouts; zero if time releases them.
    address public verifier;
    /// @dev Counts the verifiers from 1, so that a former one's confirmations lapse.
    uint32 internal verifierTerm;

    event RolesSet(address issuer, address guardian, address verifier);
    event Linked(uint64 indexed chain, address peer, uint8 decimals, bool isLocking);
    event OpenSet(uint64 indexed chain, bool isOpen);
    event LimitSet(uint64 indexed chain, uint256 capacity, uint256 perSecond);
    event ArrivalGasSet(uint64 indexed destination, uint32 gasLimit);
    event Paused(uint64 indexed chain, bool paused);

    error OnlyIssuer(address caller);
    error OnlyGuardian(address caller);
    error UnsupportedBridge();
    error IssuerMissing();
    error BadPeer(uint64 chain, address peer);
    error SecondLock(uint64 chain);
    error NotLinked(uint64 chain);
    error LinkIsPermanent(uint64 chain);
    error LinkIsClosed(uint64 chain);
    error HasSuccessor(address successor);
    error AwaitsHandOver();
    error IsPaused();
    error AboveRefundLimit(uint256 amount, uint256 max);
    error RemoteSetExpired(uint64 chain, uint256 end);
    error OwnSetExpired(uint64 chain, uint256 end);
    error ReplacementPending(uint64 chain);

    modifier onlyIssuer() {
        if (msg.sender != issuer) revert OnlyIssuer(msg.sender);
        _;
    }

    /// @dev An Inbox of version 1 does not pass on an entry's hash.
    constructor(Outbox outbox_, bool isLocking) {
        (uint16 major, uint16 minor) = _versionOf(outbox_);
        if (major != 2 || outbox_.inbox() == address(0)) revert UnsupportedBridge();
        (outbox, inbox, chain, CORE_MINOR) = (outbox_, Inbox(outbox_.inbox()), outbox_.source(), minor);
        if (isLocking) lockingChain = chain;
    }

    /// @notice Sets all roles. A new verifier must confirm each waiting payout again.
    function setRoles(address issuer_, address guardian_, address verifier_) external onlyIssuer {
        _setRoles(issuer_, guardian_, verifier_);
    }

    /// @notice Links the route's contract on a connected chain, with a first limit as for `setLimit`. The link is closed
    /// until `setOpen`. Another call replaces it, unless it has carried a transfer.
    /// @param decimals those of the token there. A wrong value multiplies every amount
    /// @param isLocking whether that contract locks the token, which only one of a route's contracts may do
    function link(uint64 other, address peer, uint8 decimals, bool isLocking, uint128 capacity, uint128 perSecond)
        external
        onlyIssuer
    {
        _requireNoSuccessor();
        Link storage former = linkWith[other];
        if (former.stage >= Stage.Used) revert LinkIsPermanent(other);
        if (peer == address(0) || decimals > DECIMALS_MAX) revert BadPeer(other, peer);
        if (inbox.tableEnd(other) == 0) revert UnknownDestination(other);
        if (former.isLocking) lockingChain = 0;
        if (isLocking && lockingChain != 0) revert SecondLock(other);
        if (isLocking) lockingChain = other;
        if (former.peer == address(0)) linked.push(other);
        linkWith[other] = Link(peer, decimals, isLocking, former.isPaused, ARRIVAL_GAS, 0, 0, Stage.Closed);
        emit Linked(other, peer, decimals, isLocking);
        _setLimit(other, capacity, perSecond);
    }

    /// @notice Opens or closes a link. Open it only once both of its ends are right, because a transfer makes it permanent.
    function setOpen(uint64 other, bool isOpen) external onlyIssuer {
        _requireNoSuccessor();
        if (isOpen && awaitsHandOver) revert AwaitsHandOver();
        Link storage link_ = _link(other);
        if (link_.stage < Stage.Used) link_.stage = isOpen ? Stage.Open : Stage.Closed;
        else link_.stage = isOpen ? Stage.Used : Stage.Draining;
        emit OpenSet(other, isOpen);
    }

    /// @notice Limits the payouts and refunds that another chain causes, and empties the limit's buckets.
    /// @param capacity the most that is paid without a wait. With zero, nothing is paid unless a verifier confirms it
    function setLimit(uint64 other, uint128 capacity, uint128 perSecond) external onlyIssuer {
        _link(other);
        _setLimit(other, capacity, perSecond);
    }

    /// @notice Sets the gas of a transfer to another chain, for a token or a chain that needs more. Senders pay for it.
    function setArrivalGas(uint64 other, uint24 gas) external onlyIssuer {
        if (gas < ARRIVAL_GAS || gas > ARRIVAL_GAS_MAX) revert GasLimitOutside(gas, ARRIVAL_GAS, ARRIVAL_GAS_MAX);
        _link(other).gas = gas;
        emit ArrivalGasSet(other, gas);
    }

    /// @notice Stops or resumes transfers to another chain, and the payouts that it causes. Only the issuer may resume.
    function setPaused(uint64 other, bool paused) external {
        if (!paused && msg.sender != issuer) revert OnlyIssuer(msg.sender);
        if (!_isGuardian(msg.sender)) revert OnlyGuardian(msg.sender);
        if (!paused) _requireNoSuccessor();
        _link(other).isPaused = paused;
        emit Paused(other, paused);
    }

    function isPaused(uint64 other) external view returns (bool) {
        return linkWith[other].isPaused;
    }

    /// @notice Returns the link with another chain; see `Link`. Its peer is zero if there is none.
    function links(uint64 other)
        external
        view
        returns (address peer, uint8 decimals, bool isLocking, bool paused, uint24 gas, uint40 checkedUntil)
    {
        Link storage link_ = linkWith[other];
        return (link_.peer, link_.decimals, link_.isLocking, link_.isPaused, link_.gas, link_.checkedUntil);
    }

    function stageOf(uint64 other) external view returns (Stage) {
        return linkWith[other].stage;
    }

    /// @notice Returns the largest transfer to another chain, which is the largest refund that its limit here admits.
    function sendMax(uint64 other) public view returns (uint256) {
        return verifier == address(0) ? _admittedMax(other) : type(uint128).max;
    }

    function linkedChains() external view returns (uint64[] memory) {
        return linked;
    }

    /// @notice Returns the rate limit of another chain, with its buckets as they were last stored.
    function limitOf(uint64 other) external view returns (Limit memory) {
        return limits[other];
    }

    function _setRoles(address issuer_, address guardian_, address verifier_) internal {
        if (issuer_ == address(0)) revert IssuerMissing();
        if (verifier_ != verifier) ++verifierTerm;
        (issuer, guardian, verifier) = (issuer_, guardian_, verifier_);
        for (uint256 i = 0; i < linked.length; ++i) _storeSendBits(linked[i]);
        emit RolesSet(issuer_, guardian_, verifier_);
    }

    function _setLimit(uint64 other, uint128 capacity, uint128 perSecond) private {
        limits[other].set(capacity, perSecond);
        _storeSendBits(other);
        emit LimitSet(other, capacity, perSecond);
    }

    function _storeSendBits(uint64 other) private {
        linkWith[other].sendBits = uint8(Math.log2(sendMax(other) + 1));
    }

    /// Returns the largest payout that an unused limit lets wait for less than `WAIT_SECONDS_MAX`.
    function _admittedMax(uint64 other) private view returns (uint256) {
        Limit storage limit = limits[other];
        return limit.capacity == 0 ? 0 : limit.capacity + (RateLimit.WAIT_SECONDS_MAX - 1) * limit.perSecond;
    }

    function _requireNoSuccessor() internal view {
        if (successor != address(0)) revert HasSuccessor(successor);
    }

    function _isGuardian(address account) internal view returns (bool) {
        return account == guardian || account == issuer;
    }

    function _link(uint64 other) internal view returns (Link storage link_) {
        link_ = linkWith[other];
        if (link_.peer == address(0)) revert NotLinked(other);
    }

    /// Makes an open link permanent, and reverts for any other.
    function _useFirst(uint64 other, Link storage link_) internal {
        if (link_.stage != Stage.Open) revert LinkIsClosed(other);
        link_.stage = Stage.Used;
    }

    /// Reverts if a transfer might never arrive or never be refunded. Holders leave through the locking chain, so the way
    /// there stays open for as long as that chain can accept the transfer.
    function _checkWay(uint64 other, Link storage link_, uint128 amount) internal {
        if (link_.stage != Stage.Used) _useFirst(other, link_);
        if (link_.isPaused) revert IsPaused();
        if (amount >> link_.sendBits != 0) {
            uint256 max = _admittedMax(other);
            if (amount > max) revert AboveRefundLimit(amount, max);
        }
        if (!link_.isLocking && _isUnderNotice(other)) revert ReplacementPending(other);
        if (block.timestamp < link_.checkedUntil) return;
        uint256 end = link_.isLocking ? type(uint256).max : _checkRemoteSet(other);
        uint256 ownEnd = CORE_MINOR < 2 ? type(uint256).max : outbox.confirmedSetExpiry(other);
        if (block.timestamp > ownEnd) revert OwnSetExpired(other, ownEnd);
        link_.checkedUntil = uint32(Math.min(Math.min(end, ownEnd), block.timestamp + 1 days));
    }

    function _checkRemoteSet(uint64 other) internal view returns (uint256 end) {
        end = inbox.tableEnd(other);
        if (block.timestamp > end) revert RemoteSetExpired(other, end);
    }

    /// An Outbox of version 1 has no `VERSION`.
    function _versionOf(Outbox outbox_) private pure returns (uint16, uint16) {
        try outbox_.VERSION() returns (uint16 major, uint16 minor) {
            return (major, minor);
        } catch {
            return (1, 0);
        }
    }

    /// An Outbox of version 2.0 knows only its own chain's announcement.
    function _isUnderNotice(uint64 other) private view returns (bool) {
        if (CORE_MINOR != 0) return outbox.isUnderNotice(other);
        (uint256 announcedAt,) = outbox.replacementOf(other);
        return announcedAt != 0;
    }
}
