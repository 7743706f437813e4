// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Backlog} from "./Backlog.sol";
import {IPeers} from "./Interfaces.sol";
import {FLAG_ANSWER, FLAG_ASK, IOutbox} from "./app/IOutbox.sol";

/// @title What a message costs, and how fast the administrator may change that
abstract contract Prices is Backlog {
    /// @dev What holds the administrator's hand, in a slot of its own: no message reads it. When the price was last set, in
    /// seconds, and the centre of its range: at first the one with which the stream began.
    struct PriceBound {
        uint64 setAt;
        uint56 weiPerGas;
        uint32 messageGas;
    }

    /// @notice Longest answer that comes back.
    uint256 public constant ANSWER_BYTES_MAX = 1024;
    /// @notice Gas that a payload byte costs those who carry it: call data at its floor price (EIP-7623), copied and hashed
    /// there, and once more here if the message fails and its payload comes back.
    uint256 public constant BYTE_GAS = 100;
    /// @notice Gas of a message that is delivered alone, of its receipt that comes back alone, and of an application that is
    /// told of a failure; without certificates.
    uint256 public constant LONE_GAS = 550_000;
    /// @notice Gas of a signature in a certificate.
    uint256 public constant SIGNER_GAS = 4_400;
    /// @notice The highest surcharge, in fees.
    uint256 public constant SURCHARGE_MAX = 7;
    /// @notice Once messages have left, a price stands for so long at least.
    uint256 public constant PRICE_SECONDS_MIN = 1 days;
    /// @notice No price is more than so many times the centre of its range, nor less than that part of it. Gas
    /// seldom leaves this range for long. A thief of the administrator's key can't close the way home within it, and who fills
    /// the stream still pays: the surcharge for what waits makes up for most of what is missing.
    uint256 public constant PRICE_TIMES_MAX = 10;
    /// @notice The centre of the price range moves towards the price, at most twofold, after so long without a
    /// disturbance (`Notices`): holders could leave at the former price.
    uint256 public constant PRICE_RANGE_SECONDS = 30 days;
    /// @dev Wei for a unit of gas that a price may always rise to: the first one may have been next to nothing. A message costs
    /// about a thousandth of a coin then.
    uint256 private constant PRICE_SMALL = 1 gwei;

    /// @notice What `setPrice` is bound to.
    mapping(uint64 destination => PriceBound) public priceBounds;
    /// @notice When the price range was set or last moved, in seconds.
    mapping(uint64 destination => uint256) public priceRangeMovedAt;
    /// @notice The lowest price since tokens can arrive, in wei for a unit of gas. Exits pay it while a notice runs.
    mapping(uint64 destination => uint256 weiPerGas) public lowestPrice;

    event PriceSet(uint64 indexed destination, uint56 weiPerGas, uint32 messageGas);

    error PriceSetTooRecently(uint256 earliest);
    error PriceOutside(uint256 given, uint256 min, uint256 max);

    /// @notice Sets what messages to a chain cost; before that none can be sent there. Whoever holds the administrator's key
    /// must not close the way home with a price that nobody can pay, nor flood it for nothing: once the stream has begun, a
    /// message costs at most twice and at least half as much as the day before, so that everybody sees it coming, and there is a
    /// range (`PRICE_TIMES_MAX`) that moves slowly (`PRICE_RANGE_SECONDS`). It holds once tokens can arrive. So the first price should be that of an ordinary day.
    /// @param weiPerGas wei of this chain for a unit of gas there or here, whichever is dearer: a message that fails costs gas on
    /// both chains, and its sender chooses how much. 0 where gas is free
    /// @param messageGas gas of a message apart from its own and its bytes, as `messageGasFor` says; a slip that is below all that
    /// it ever says is refused, because it could not be mended later
    function setPrice(uint64 destination, uint56 weiPerGas, uint32 messageGas) external onlyAdmin {
        Stream storage s = streams[destination];
        if (!isConnected[destination]) revert UnknownDestination(destination);
        if (messageGas < LONE_GAS) revert PriceOutside(messageGas, LONE_GAS, type(uint32).max);
        PriceBound storage first = priceBounds[destination];
        if (s.messageGas == 0 || (s.count == 0 && !_isBound(destination))) {
            (first.weiPerGas, first.messageGas) = (weiPerGas, messageGas);
            priceRangeMovedAt[destination] = block.timestamp;
            lowestPrice[destination] = weiPerGas;
        } else {
            if (weiPerGas < lowestPrice[destination]) lowestPrice[destination] = weiPerGas;
            uint256 earliest = first.setAt + PRICE_SECONDS_MIN;
            if (s.count != 0 && block.timestamp < earliest) revert PriceSetTooRecently(earliest);
            _moveRange(destination, weiPerGas, uint256(weiPerGas) * messageGas);
            (uint256 price, uint256 firstPrice, uint256 firstGas) = (s.weiPerGas, first.weiPerGas, first.messageGas);
            _checkPrice(weiPerGas, price, firstPrice, PRICE_SMALL);
            _checkPrice(
                uint256(weiPerGas) * messageGas, price * s.messageGas, firstPrice * firstGas, PRICE_SMALL * firstGas
            );
        }
        first.setAt = uint64(block.timestamp);
        (s.weiPerGas, s.messageGas) = (weiPerGas, messageGas);
        emit PriceSet(destination, weiPerGas, messageGas);
    }

    function _isBound(uint64 destination) private view returns (bool) {
        return bridge != address(0) && IPeers(bridge).peers(destination) != address(0);
    }

    /// Moves the range towards the present price, if it may and the wanted price is outside.
    function _moveRange(uint64 destination, uint256 weiPerGas, uint256 messageWei) private {
        PriceBound storage bound = priceBounds[destination];
        (uint256 centre, uint256 gas) = (bound.weiPerGas, bound.messageGas);
        if (_isInRange(weiPerGas, centre, PRICE_SMALL) && _isInRange(messageWei, centre * gas, PRICE_SMALL * gas)) return;
        if (block.timestamp < Math.max(priceRangeMovedAt[destination], _quietSince(destination)) + PRICE_RANGE_SECONDS) return;
        uint256 highest = 2 * Math.max(centre, PRICE_SMALL / PRICE_TIMES_MAX);
        bound.weiPerGas = uint56(Math.min(Math.max(streams[destination].weiPerGas, centre / 2), highest));
        priceRangeMovedAt[destination] = block.timestamp;
        _disturb(destination);
    }

    function _isInRange(uint256 given, uint256 centre, uint256 small) private pure returns (bool) {
        return given >= centre / PRICE_TIMES_MAX && given <= Math.max(PRICE_TIMES_MAX * centre, small);
    }

    function _checkPrice(uint256 given, uint256 present, uint256 first, uint256 small) private pure {
        uint256 min = Math.max(present / 2, first / PRICE_TIMES_MAX);
        uint256 max = Math.max(Math.min(2 * present, PRICE_TIMES_MAX * first), small);
        if (given < min || given > max) revert PriceOutside(given, min, max);
    }

    /// @notice What `setPrice` needs to know: enough even if every message crosses alone, fails, and is refunded.
    /// @param signers signatures in a certificate of this chain and in one of the other, together
    function messageGasFor(uint256 signers) external pure returns (uint256) {
        return LONE_GAS + signers * SIGNER_GAS;
    }

    /// @inheritdoc IOutbox
    function quote(uint64 destination, uint256 gasLimit, uint8 flags, uint256 payloadBytes)
        external
        view
        returns (uint256 fee)
    {
        (,, fee) = _quote(destination, _priced(destination), gasLimit, flags, payloadBytes);
    }

    function _priced(uint64 destination) internal view returns (Stream storage s) {
        s = streams[destination];
        if (s.messageGas == 0) {
            if (isConnected[destination]) revert NoPrice(destination);
            revert UnknownDestination(destination);
        }
    }

    /// Under a notice the TokenBridge takes no deposits, so all of its messages are exits. No price that the administrator
    /// sets applies to them, and they have room in a full stream ([EPOCH-8]).
    /// @return gas that the message is priced and counted for
    /// @return fee for those who execute the message
    /// @return needed the fee with its surcharge, which nobody gets: filling a stream pays nobody
    function _quote(uint64 destination, Stream storage s, uint256 gasLimit, uint8 flags, uint256 payloadBytes)
        internal
        view
        returns (uint256 gas, uint96 fee, uint256 needed)
    {
        if (flags & (FLAG_ANSWER | FLAG_ASK) != 0) payloadBytes += ANSWER_BYTES_MAX;
        gas = gasLimit + payloadBytes * BYTE_GAS;
        if (s.isMarked) {
            bool isExit = msg.sender == bridge && isUnderNotice(destination);
            (uint256 waiting, uint256 max) = (backlog(destination), isExit ? 2 * BACKLOG_GAS_MAX : BACKLOG_GAS_MAX);
            if (waiting >= max) revert BacklogTooLarge(waiting, max);
            if (isExit) {
                needed = (LONE_GAS + gas) * lowestPrice[destination];
                return (LONE_GAS + gas, uint96(needed), needed);
            }
        }
        gas += s.messageGas;
        uint256 weiPerGas = s.weiPerGas;
        if (weiPerGas == 0) return (gas, 0, 0);
        uint256 base = gas * weiPerGas;
        return (gas, uint96(base), base * (1 + Math.min(s.held / weiPerGas / CALM_GAS, SURCHARGE_MAX)));
    }
}
