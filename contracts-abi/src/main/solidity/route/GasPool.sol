// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {IGatewayBridge} from "../app/IGatewayBridge.sol";
import {EXECUTED} from "../app/IMessageReceiver.sol";
import {IOutbox} from "../app/IOutbox.sol";
import {MallardApp} from "../app/MallardApp.sol";

/// @title Sells small amounts of another chain's native token for this chain's
/// @notice A sponsor has one pool on each chain. The source's pool takes the price, and the destination's pays the native tokens
/// from the sponsor's funds. A purchase that fails there is refunded here.
/// @dev A purchase's payload is the recipient, the amount, the buyer and the price, ABI-encoded.
contract GasPool is MallardApp {
    /// @param rate the price of 10^18 wei of the other chain, in this chain's wei
    /// @param expiresAt the last time at which the rate applies, in seconds
    struct Offer {
        uint192 rate;
        uint64 expiresAt;
    }

    /// @dev All amounts are in this chain's wei.
    /// @param purchaseMax the most that one purchase may pay out here, or cost here
    /// @param dailyMax the most that another chain's purchases may take from this pool in a UTC day, and the most that is
    /// refunded for purchases of that chain's token
    struct Caps {
        uint128 purchaseMax;
        uint128 dailyMax;
    }

    /// @dev How much was paid on a day, which is counted from 1970.
    /// @param held in a tally of refunds, the prices of its chain's purchases whose outcome is unknown
    struct Tally {
        uint128 amount;
        uint32 day;
        uint96 held;
    }

    /// @notice The gas that a purchase gets on its destination, until the sponsor sets more.
    uint32 public constant ARRIVAL_GAS = 120_000;
    uint32 public constant ARRIVAL_GAS_MAX = 1_000_000;
    uint256 private constant PAYLOAD_BYTES = 128;

    address public sponsor;
    bool public isPaused;
    /// @notice The prices of the purchases whose outcome is unknown, and all that is `owed`.
    uint256 public held;
    /// @notice The refunds that a buyer has refused, and that `claimRefund` pays.
    mapping(address buyer => uint256) public owed;
    mapping(uint64 destination => Offer) public offers;
    mapping(uint64 other => Caps) public caps;
    /// @dev Refunds have their own tally, because any buyer can cause them for the price of a message.
    mapping(uint64 other => mapping(bool isRefund => Tally)) private tallies;
    /// @dev The gas that a purchase gets beyond `ARRIVAL_GAS`.
    mapping(uint64 destination => uint32) private extraGas;

    event SponsorSet(address sponsor);
    event OfferSet(uint64 indexed destination, uint256 rate, uint256 expiresAt);
    event CapsSet(uint64 indexed chain, uint256 purchaseMax, uint256 dailyMax);
    event ArrivalGasSet(uint64 indexed destination, uint32 gasLimit);
    event PoolPaused(bool paused);
    event Funded(address indexed from, uint256 amount);
    event Withdrawn(address indexed to, uint256 amount);
    event GasBought(
        uint64 indexed destination,
        uint64 indexed index,
        address indexed buyer,
        address recipient,
        uint256 amount,
        uint256 price
    );
    event GasPaid(uint64 indexed source, uint64 indexed index, address indexed recipient, uint256 amount);
    event GasRefunded(uint64 indexed destination, uint64 indexed index, address indexed buyer, uint256 price);

    error OnlySponsor(address caller);
    error SponsorMissing();
    error BadPeer(uint64 chain, address peer);
    error BadCaps(uint256 purchaseMax, uint256 dailyMax);
    error IsPaused();
    error RemoteSetExpired(uint64 chain, uint256 end);
    error NoOffer(uint64 destination);
    error NothingSent();
    error RecipientNotAllowed(address recipient);
    error ValueTooLow(uint256 given, uint256 amount, uint256 fee);
    error PriceAbove(uint256 price, uint256 max);
    error AbovePurchaseCap(uint256 amount, uint256 max);
    error AboveDailyCap(uint256 amount, uint256 left);
    error AboveRefundLimit(uint256 amount, uint256 max);
    error PoolTooSmall(uint256 amount, uint256 available);
    error PaymentFailed(address to);

    modifier onlySponsor() {
        if (msg.sender != sponsor) revert OnlySponsor(msg.sender);
        _;
    }

    constructor(IOutbox outbox_, address sponsor_) MallardApp(outbox_) {
        _setSponsor(sponsor_);
    }

    /// @notice Adds to the sponsor's funds.
    receive() external payable {
        emit Funded(msg.sender, msg.value);
    }

    function setSponsor(address sponsor_) external onlySponsor {
        _setSponsor(sponsor_);
    }

    /// @notice Links the sponsor's pool on another chain, permanently.
    function link(uint64 other, address peer) external onlySponsor {
        if (peers[other] != address(0) || peer == address(0)) revert BadPeer(other, peer);
        _setPeer(other, peer);
    }

    /// @notice Offers another chain's native token until a time. See `Offer` for the units.
    function setOffer(uint64 destination, uint192 rate, uint64 expiresAt) external onlySponsor {
        offers[destination] = Offer(rate, expiresAt);
        emit OfferSet(destination, rate, expiresAt);
    }

    /// @notice Sets the caps for another chain. Both are zero until then, so nothing is sold or paid.
    function setCaps(uint64 other, uint128 purchaseMax, uint128 dailyMax) external onlySponsor {
        if (purchaseMax > dailyMax) revert BadCaps(purchaseMax, dailyMax);
        (caps[other].purchaseMax, caps[other].dailyMax) = (purchaseMax, dailyMax);
        emit CapsSet(other, purchaseMax, dailyMax);
    }

    /// @notice Sets the gas of a purchase on its destination, which must suffice to pay a new account there. Buyers pay for it.
    function setArrivalGas(uint64 destination, uint32 gasLimit) external onlySponsor {
        if (gasLimit < ARRIVAL_GAS || gasLimit > ARRIVAL_GAS_MAX) {
            revert GasLimitOutside(gasLimit, ARRIVAL_GAS, ARRIVAL_GAS_MAX);
        }
        extraGas[destination] = gasLimit - ARRIVAL_GAS;
        emit ArrivalGasSet(destination, gasLimit);
    }

    /// @notice Stops or resumes all sales, payouts and refunds of this pool.
    function setPaused(bool paused) external onlySponsor {
        isPaused = paused;
        emit PoolPaused(paused);
    }

    /// @notice Pays out funds and earnings, but not the prices that are `held`.
    function withdraw(address to, uint256 amount) external onlySponsor {
        if (to == address(0)) revert RecipientNotAllowed(to);
        emit Withdrawn(to, amount);
        _payFunds(to, amount);
    }

    /// @notice Returns the cost of a purchase in this chain's wei. It reverts if this pool would refuse the purchase.
    /// @param amount in the destination's wei
    /// @return price for the sponsor; it is refunded if the purchase fails
    /// @return fee for the message
    function quote(uint64 destination, uint256 amount) public view returns (uint256 price, uint256 fee) {
        if (isPaused) revert IsPaused();
        Offer storage offer = offers[destination];
        if (block.timestamp > offer.expiresAt || peers[destination] == address(0)) revert NoOffer(destination);
        if (amount == 0) revert NothingSent();
        price = Math.mulDiv(amount, offer.rate, 1 ether, Math.Rounding.Ceil);
        _checkPurchaseCap(destination, price);
        if (price > refundRoom(destination)) revert AboveRefundLimit(price, refundRoom(destination));
        fee = _quote(destination, new bytes(PAYLOAD_BYTES), arrivalGas(destination));
    }

    /// @notice Buys native tokens for an account on another chain. The call carries the price and the fee. The caller gets the
    /// unused value now, and any refund later.
    /// @param priceMax the highest price that the caller accepts, because the sponsor may change the rate
    /// @return index the message's number in the stream to that chain
    function buy(uint64 destination, address recipient, uint256 amount, uint256 priceMax)
        external
        payable
        returns (uint64 index)
    {
        if (recipient == address(0) || recipient == peers[destination]) revert RecipientNotAllowed(recipient);
        (uint256 price, uint256 fee) = quote(destination, amount);
        if (price > priceMax) revert PriceAbove(price, priceMax);
        if (msg.value < price + fee) revert ValueTooLow(msg.value, price, fee);
        held += price;
        tallies[destination][true].held += SafeCast.toUint96(price);
        index = _send(destination, abi.encode(recipient, amount, msg.sender, price), arrivalGas(destination), 0);
        emit GasBought(destination, index, msg.sender, recipient, amount, price);
        // A buyer that refuses even an empty payment could not be refunded.
        _pay(msg.sender, msg.value - price - fee);
    }

    /// @notice Pays a buyer what it is `owed`. Any account may call.
    function claimRefund(address buyer) external {
        if (isPaused) revert IsPaused();
        uint256 amount = owed[buyer];
        (owed[buyer], held) = (0, held - amount);
        _pay(buyer, amount);
    }

    /// @notice Returns the gas that a purchase gets on its destination.
    function arrivalGas(uint64 destination) public view returns (uint32) {
        return ARRIVAL_GAS + extraGas[destination];
    }

    /// @notice Returns the funds that the sponsor can withdraw, and that purchases from other chains can take.
    function available() public view returns (uint256) {
        return address(this).balance - held;
    }

    /// @notice Returns how much more the daily cap of another chain allows today, for its purchases or for refunds.
    function leftToday(uint64 other, bool isRefund) public view returns (uint256) {
        return Math.saturatingSub(caps[other].dailyMax, _today(tallies[other][isRefund]));
    }

    /// @notice Returns the highest price that this pool could still refund today, if all purchases in flight failed too.
    function refundRoom(uint64 destination) public view returns (uint256) {
        return Math.saturatingSub(leftToday(destination, true), tallies[destination][true].held);
    }

    function _onMessage(uint64 source, uint64 index, bytes calldata payload) internal override returns (bytes memory) {
        (address recipient, uint256 amount) = abi.decode(payload, (address, uint256));
        _checkPurchaseCap(source, amount);
        _count(source, false, amount);
        emit GasPaid(source, index, recipient, amount);
        _payFunds(recipient, amount);
        return "";
    }

    /// If a refund reverts, the Inbox keeps the outcome, and any account can retry it. A buyer must not be able to cause
    /// that, because its price would then use up `refundRoom` on every later day.
    function _onOutcome(uint64 destination, uint64 index, uint8 outcome, bytes calldata, bytes calldata payload)
        internal
        override
    {
        (,, address buyer, uint256 price) = abi.decode(payload, (address, uint256, address, uint256));
        held -= price;
        tallies[destination][true].held -= uint96(price);
        if (outcome == EXECUTED) return;
        _count(destination, true, price);
        emit GasRefunded(destination, index, buyer, price);
        bool isPaid;
        // The buyer gets half of the gas, and what it returns is not copied.
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            isPaid := call(div(gas(), 2), buyer, price, 0, 0, 0, 0)
        }
        if (!isPaid) (owed[buyer], held) = (owed[buyer] + price, held + price);
    }

    function _setSponsor(address sponsor_) private {
        if (sponsor_ == address(0)) revert SponsorMissing();
        sponsor = sponsor_;
        emit SponsorSet(sponsor_);
    }

    function _checkPurchaseCap(uint64 other, uint256 amount) private view {
        if (amount > caps[other].purchaseMax) revert AbovePurchaseCap(amount, caps[other].purchaseMax);
    }

    /// Counts a payout or a refund against a chain's daily cap. Forgers can store entries in the Inbox and retry them later,
    /// so nothing is paid while that chain's validator set is expired.
    function _count(uint64 other, bool isRefund, uint256 amount) private {
        if (isPaused) revert IsPaused();
        uint256 end = IGatewayBridge(inbox).tableEnd(other);
        if (block.timestamp > end) revert RemoteSetExpired(other, end);
        uint256 left = leftToday(other, isRefund);
        if (amount > left) revert AboveDailyCap(amount, left);
        Tally storage tally = tallies[other][isRefund];
        (tally.amount, tally.day) = (uint128(_today(tally) + amount), uint32(block.timestamp / 1 days));
    }

    function _today(Tally storage tally) private view returns (uint256) {
        return tally.day == block.timestamp / 1 days ? tally.amount : 0;
    }

    function _payFunds(address to, uint256 amount) private {
        if (amount > available()) revert PoolTooSmall(amount, available());
        _pay(to, amount);
    }

    function _pay(address to, uint256 amount) private {
        if (!LowLevelCall.callNoReturn(to, amount, "")) revert PaymentFailed(to);
    }
}
