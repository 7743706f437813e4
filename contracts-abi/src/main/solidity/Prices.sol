// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Backlog} from "./Backlog.sol";
import {IPeers} from "./Interfaces.sol";
import {FLAG_ANSWER, FLAG_ASK, IOutbox} from "./app/IOutbox.sol";

/// @title Prices messages, and limits how fast the administrator may change a price
abstract contract Prices is Backlog {
    /// @dev The state that constrains `setPrice`. It has its own slot, because sending a message never reads it. `setAt` is
    /// when the price was last set, in seconds. The other fields are the centre of the allowed range, which is initially the
    /// price with which the stream began.
    struct PriceBound {
        uint64 setAt;
        uint56 weiPerGas;
        uint32 messageGas;
    }

    /// @notice The maximum length of an answer that is returned to a sender, in bytes.
    uint256 public constant ANSWER_BYTES_MAX = 1024;
    /// @notice The gas charged for each payload byte. It covers call data at its floor price (EIP-7623), copying and hashing
    /// on the destination, and the same again on this chain if the message fails and its payload is returned.
    uint256 public constant BYTE_GAS = 100;
    /// @notice The gas to deliver a message alone, to deliver its receipt alone, and to notify the sending application of a
    /// failure. It excludes the verification of certificates.
    uint256 public constant LONE_GAS = 550_000;
    /// @notice The gas to verify one signature of a certificate.
    uint256 public constant SIGNER_GAS = 4_400;
    /// @notice The maximum congestion surcharge, as a multiple of the fee.
    uint256 public constant SURCHARGE_MAX = 7;
    /// @notice The minimum time between two price changes, once the stream has an entry.
    uint256 public constant PRICE_SECONDS_MIN = 1 days;
    /// @notice A price must stay within this factor of the centre of its range, in either direction. Gas prices seldom leave
    /// such a range for long. Within it, an attacker with the administrator's key cannot make exits unaffordable, and
    /// flooding the stream stays expensive: the congestion surcharge makes up for most of a price cut.
    uint256 public constant PRICE_TIMES_MAX = 10;
    /// @notice After this long without a disturbance (see `Notices`), the centre of the price range may move towards the
    /// current price, by at most a factor of two. The delay gives holders time to exit within the previous range.
    uint256 public constant PRICE_RANGE_SECONDS = 30 days;
    /// @dev A price may always rise to this many wei per gas, because the first price may have been close to zero. A message
    /// then costs about 0.001 of the native token.
    uint256 private constant PRICE_SMALL = 1 gwei;

    /// @notice The time of the last price change and the centre of the price range, which constrain `setPrice`.
    mapping(uint64 destination => PriceBound) public priceBounds;
    /// @notice When the price range was set or last moved, in seconds.
    mapping(uint64 destination => uint256) public priceRangeMovedAt;
    /// @notice The lowest price, in wei per gas, since the price became bounded (see `setPrice`). Exits pay this price
    /// during a notice.
    mapping(uint64 destination => uint256 weiPerGas) public lowestPrice;

    event PriceSet(uint64 indexed destination, uint56 weiPerGas, uint32 messageGas);

    error PriceSetTooRecently(uint256 earliest);
    error PriceOutside(uint256 given, uint256 min, uint256 max);

    /// @notice Sets the price of messages to a chain. No message can be sent to that chain until it has a price.
    /// The price is bounded once the stream has an entry or tokens can arrive, so that the holder of the administrator's key
    /// can neither block exits with an unaffordable price nor flood the stream for free. Each change may then at most double
    /// or halve the cost of a message, within a range (`PRICE_TIMES_MAX`) that moves slowly (`PRICE_RANGE_SECONDS`). Once
    /// the stream has an entry, only one change a day is allowed, so that users can see a trend and react. The first price
    /// is the centre of the range, and should therefore reflect an ordinary day.
    /// @param weiPerGas the price of one unit of gas in this chain's wei, on whichever of the two chains is more expensive:
    /// a failed message uses gas on both, and its sender chooses how much. Use 0 where gas is free
    /// @param messageGas the fixed gas of a message, apart from its gas limit and payload, as `messageGasFor` returns it. A
    /// value below that function's minimum is rejected, because the bounds would prevent correcting it later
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

    /// Moves the centre of the range towards the current price, if the requested price is out of range and
    /// `PRICE_RANGE_SECONDS` have passed since the last move or disturbance.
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

    /// @notice Returns the `messageGas` for `setPrice`. It suffices even if every message is delivered alone, fails, and is
    /// refunded.
    /// @param signers the number of signatures in a certificate of this chain plus the number in one of the other chain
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

    /// Prices a message. During a notice the TokenBridge accepts no deposits, so all of its messages are exits. Exits pay
    /// `lowestPrice`, which the administrator cannot raise, and may use twice the usual backlog capacity ([EPOCH-8]).
    /// @return gas the gas that the message is charged for, and that it adds to the backlog
    /// @return fee the payment for the validators that execute the message
    /// @return needed the fee plus the surcharge. The surcharge is never paid out, so that no party profits from congestion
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
