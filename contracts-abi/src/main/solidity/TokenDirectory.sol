// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {BridgedToken, ITokenMaker} from "./BridgedToken.sol";
import {Guarded} from "./Guarded.sol";
import {Outbox} from "./Outbox.sol";
import {Limit, RateLimit} from "./RateLimit.sol";
import {ITokenBridge} from "./app/ITokenBridge.sol";

/// @title What a TokenBridge knows of other chains and of tokens, and who sets it up
abstract contract TokenDirectory is Guarded, ITokenMaker, ITokenBridge {
    using RateLimit for Limit;

    /// @dev What stands here for a token.
    struct Local {
        address token;
        bool isKnown;
    }

    /// @dev The bridge on another chain; what goes there and comes from there can be paused. One slot, because every arrival
    /// reads it: `limited` counts the tokens that are under a limit when they come from there, so that limits are looked up only
    /// where there are any. `moreGas` is what an arrival there is given beyond `ARRIVAL_GAS`. Before the hour `checkedUntil` deposits
    /// need not ask whether that chain's validators count.
    struct Peer {
        address bridge;
        bool paused;
        uint32 limited;
        uint32 moreGas;
        uint24 checkedUntil;
    }

    /// @dev What a token that is being created is told.
    struct Making {
        string name;
        string symbol;
        uint8 decimals;
    }

    /// @dev Where a token comes from, of this chain's own too: who is listed is a token.
    struct Home {
        address token;
        uint64 chain;
    }

    /// @notice The native coin's place among token addresses.
    address public constant NATIVE = address(0);
    /// @notice Longest name and symbol of a bridged token, bytes.
    uint256 public constant NAME_BYTES_MAX = 64;

    /// @notice This chain.
    uint64 public immutable chain;
    /// @notice Where transfers leave.
    Outbox public immutable outbox;
    /// @notice The only one that brings transfers and receipts.
    address public immutable inbox;
    bytes32 private immutable bridgedCodeHash;
    /// @dev A contract whose code is a zero byte and the creation code of bridged tokens, which would not fit this one's.
    address private immutable bridgedCode;

    mapping(uint64 chain => Peer) internal peerOf;
    mapping(uint64 homeChain => mapping(address homeToken => Local)) internal locals;
    mapping(address token => Home) internal homes;
    mapping(address token => mapping(uint64 chain => Limit)) internal limits;
    /// @inheritdoc ITokenMaker
    Making public making;

    event PeerBound(uint64 indexed chain, address bridge);
    event HomeRegistered(address indexed token);
    event BridgedRegistered(uint64 indexed homeChain, address indexed homeToken, address token);
    event LimitSet(address indexed token, uint64 indexed chain, uint256 capacity, uint256 perSecond);

    error BadPeer(uint64 chain, address bridge);
    error TokenExists(address token);
    error UnknownToken(address token);
    error NameTooLong(uint256 bytesMax);
    error NotBetweenHomeAndHere(uint64 homeChain, uint64 other);

    constructor(Outbox outbox_, address inbox_) {
        chain = uint64(block.chainid);
        (outbox, inbox) = (outbox_, inbox_);
        bytes memory code = type(BridgedToken).creationCode;
        bridgedCodeHash = keccak256(code);
        // PUSH2 length, then copy what follows this prefix and return it.
        bridgedCode = Create2.deploy(0, 0, abi.encodePacked(hex"61", uint16(code.length + 1), hex"80600a3d393df300", code));
    }

    /// @notice Binds the bridge on another chain, for good; once the Outbox has a price for it, because what arrives must be
    /// able to go home.
    function bindPeer(uint64 chain_, address bridge) external onlyAdmin {
        Peer storage peer = peerOf[chain_];
        if (peer.bridge != address(0) || bridge == address(0) || chain_ == chain) revert BadPeer(chain_, bridge);
        outbox.quote(chain_, 0, 0, 0);
        peer.bridge = bridge;
        emit PeerBound(chain_, bridge);
    }

    /// @notice Lets a token of this chain leave; the zero address for the native coin.
    function registerHome(address token) external onlyAdmin {
        if (homes[token].chain != 0) revert TokenExists(token);
        if (token != NATIVE) {
            if (token.code.length == 0) revert UnknownToken(token);
            // Reverts if it is no token: a known token is paid nothing, and nobody's wallet must become one.
            IERC20(token).balanceOf(address(this));
        }
        locals[chain][token] = Local(token, true);
        homes[token] = Home(token, chain);
        emit HomeRegistered(token);
    }

    /// @notice Creates the token that stands for one of another chain.
    function registerWrapped(
        uint64 homeChain,
        address homeToken,
        string calldata name,
        string calldata symbol,
        uint8 decimals
    ) external onlyAdmin returns (address token) {
        if (homeChain == chain || homeChain == 0 || locals[homeChain][homeToken].isKnown) revert TokenExists(homeToken);
        if (bytes(name).length > NAME_BYTES_MAX || bytes(symbol).length > NAME_BYTES_MAX) {
            revert NameTooLong(NAME_BYTES_MAX);
        }
        making = Making(name, symbol, decimals);
        token = Create2.deploy(0, _saltOf(homeChain, homeToken), _bridgedCode());
        delete making;
        locals[homeChain][homeToken] = Local(token, true);
        homes[token] = Home(homeToken, homeChain);
        emit BridgedRegistered(homeChain, homeToken, token);
    }

    function _bridgedCode() private view returns (bytes memory code) {
        address stored = bridgedCode;
        code = new bytes(stored.code.length - 1);
        assembly ("memory-safe") {
            extcodecopy(stored, add(code, 32), 1, mload(code))
        }
    }

    /// @notice Limits how fast a token that comes from another chain is released here; what is over waits, a week at most, and
    /// nothing is dropped. Each chain has a limit of its own, so one chain's traffic cannot delay another's payouts.
    /// @param other the chain that it comes from: any for a token of this chain, its home for a bridged one
    /// @param capacity amount that may go at once; 0 for no limit, which also frees what waits
    function setLimit(address token, uint64 other, uint128 capacity, uint128 perSecond) external onlyAdmin {
        (uint64 homeChain, address homeToken) = homeOf(token);
        if (!locals[homeChain][homeToken].isKnown) revert UnknownToken(token);
        if (homeChain == chain ? other == chain : other != homeChain) revert NotBetweenHomeAndHere(homeChain, other);
        Limit storage limit = limits[token][other];
        bool wasLimited = limit.capacity != 0;
        if (wasLimited && capacity == 0) peerOf[other].limited--;
        if (!wasLimited && capacity != 0) peerOf[other].limited++;
        limit.set(capacity, perSecond);
        emit LimitSet(token, other, capacity, perSecond);
    }

    /// @notice The rate limit of a token that comes from another chain, and how much could be released at once now.
    function limitOf(address token, uint64 other)
        external
        view
        returns (uint256 capacity, uint256 perSecond, uint256 room)
    {
        Limit storage l = limits[token][other];
        return (l.capacity, l.perSecond, l.room());
    }

    /// @notice The bridge on another chain; zero if none is bound.
    function peers(uint64 chain_) external view returns (address bridge) {
        return peerOf[chain_].bridge;
    }

    /// @notice Whether a token of this chain may leave.
    function isHome(address token) external view returns (bool) {
        return locals[chain][token].isKnown;
    }

    /// @inheritdoc ITokenBridge
    function bridged(uint64 homeChain, address homeToken) external view returns (address token) {
        return homeChain == chain ? address(0) : locals[homeChain][homeToken].token;
    }

    /// @inheritdoc ITokenBridge
    function homeOf(address token) public view returns (uint64 homeChain, address homeToken) {
        Home storage home = homes[token];
        return home.chain == 0 ? (chain, token) : (home.chain, home.token);
    }

    /// One look at storage, and no memory: this is on the way of every arrival.
    function _readPeer(uint64 chain_) internal view returns (address bridge, bool paused, bool isAnyLimited) {
        Peer storage peer = peerOf[chain_];
        assembly ("memory-safe") {
            let word := sload(peer.slot)
            bridge := shr(96, shl(96, word))
            paused := and(shr(160, word), 1)
            isAnyLimited := iszero(iszero(and(shr(168, word), 0xffffffff)))
        }
        if (paused) paused = isPaused(chain_);
    }

    function _markPaused(uint64 chain_, bool mark) internal override {
        peerOf[chain_].paused = mark;
    }

    function _holdsPayouts() internal pure override returns (bool) {
        return true;
    }

    function _disturb(uint64 chain_) internal override returns (bool) {
        return outbox.noteDisturbance(chain_);
    }

    /// Where the token is that a bridge of this version and build makes for one of another chain (EIP-1014). A bridge of the
    /// other build makes it elsewhere, and itself refuses a transfer to that address, which is then refunded.
    function _addressOf(address bridge, uint64 homeChain, address homeToken) internal view returns (address token) {
        bytes32 salt = _saltOf(homeChain, homeToken);
        bytes32 codeHash = bridgedCodeHash;
        assembly ("memory-safe") {
            let m := mload(0x40)
            mstore(m, bridge)
            mstore8(add(m, 11), 0xff)
            mstore(add(m, 32), salt)
            mstore(add(m, 64), codeHash)
            token := shr(96, shl(96, keccak256(add(m, 11), 85)))
        }
    }

    function _saltOf(uint64 homeChain, address homeToken) private pure returns (bytes32 salt) {
        assembly ("memory-safe") {
            mstore(0, homeChain)
            mstore(32, homeToken)
            salt := keccak256(0, 64)
        }
    }
}
