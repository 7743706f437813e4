package dev.mallard.chain.algorand.internal.transactions;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates groups, and describes each in the JSON that {@code sdk-encodings.cjs} reads. Numbers
 * and lengths favour the values at which msgpack changes its format.
 */
final class RandomGroups {
  private static final List<Long> NUMBERS =
      List.of(
          0L,
          1L,
          127L,
          128L,
          255L,
          256L,
          65_535L,
          65_536L,
          (1L << 32) - 1,
          1L << 32,
          Long.MAX_VALUE,
          Long.MIN_VALUE,
          -1L);
  private static final List<Integer> LENGTHS = List.of(0, 1, 31, 32, 33, 255, 256, 1_024);
  private static final List<Integer> PROGRAM_LENGTHS =
      List.of(10, 2_047, 2_048, 2_049, 4_096, 4_097, 16_384);
  private static final Map<OnCompletion, String> SDK_NAMES =
      Map.of(
          OnCompletion.NO_OP,
          "NoOpOC",
          OnCompletion.OPT_IN,
          "OptInOC",
          OnCompletion.CLOSE_OUT,
          "CloseOutOC",
          OnCompletion.CLEAR_STATE,
          "ClearStateOC",
          OnCompletion.UPDATE,
          "UpdateApplicationOC",
          OnCompletion.DELETE,
          "DeleteApplicationOC");

  private final Random random;

  RandomGroups(long seed) {
    random = new Random(seed);
  }

  Group group(ObjectNode json) {
    TransactionParams params =
        new TransactionParams(
            "n".repeat(pick(List.of(0, 12, 31, 32))), hash(), 1_000, 0, number(), number());
    json.putObject("params")
        .put("genesisId", params.genesisId())
        .put("genesisHash", params.genesisHash().toHexString())
        .put("firstValid", Long.toUnsignedString(params.firstValid()))
        .put("lastValid", Long.toUnsignedString(params.lastValid()));
    ArrayNode described = json.putArray("transactions");
    int size = pick(List.of(1, 1, 1, 2, 2, 3, 4, 15, 16));
    return new Group(list(size, () -> transaction(described.addObject())), params);
  }

  long number() {
    return random.nextBoolean() ? pick(NUMBERS) : random.nextLong() >>> random.nextInt(64);
  }

  Bytes32 hash() {
    return Bytes32.random(random);
  }

  private Transaction transaction(ObjectNode json) {
    Signer sender = signer(json.putObject("signer"));
    Transaction transaction =
        switch (random.nextInt(5)) {
          case 0 -> payment(sender, json);
          case 1 -> creation(sender, json);
          case 2 -> assetTransfer(sender, json);
          default -> call(sender, json);
        };
    transaction = transaction.withFee(put(json, "fee", number()));
    if (random.nextBoolean()) {
      transaction = transaction.withNote(put(json, "note", bytes()));
    }
    if (random.nextBoolean()) {
      transaction = transaction.withLease(put(json, "lease", hashOrZero()));
    }
    return random.nextBoolean()
        ? transaction
        : transaction.withRekeyTo(new Address(put(json, "rekeyTo", hash())));
  }

  private Signer signer(ObjectNode json) {
    // The SDK needs many milliseconds for each key and signature.
    if (random.nextInt(4) == 0) {
      return new Ed25519Signer(put(json, "seed", hash()));
    }
    Bytes program = put(json, "program", program(2 + pick(LENGTHS)));
    if (random.nextBoolean()) {
      json.put("signsId", true);
      return LogicSignature.signing(program, 1, id -> List.of(id.bytes()));
    }
    return LogicSignature.of(program, arguments(json.putArray("args")).toArray(Bytes[]::new));
  }

  private Transaction payment(Signer sender, ObjectNode json) {
    Transaction payment =
        Transaction.pay(
            sender,
            new Address(put(json, "receiver", hashOrZero())),
            put(json, "amount", number()));
    return random.nextBoolean()
        ? payment
        : payment.withCloseTo(new Address(put(json, "closeTo", hash())));
  }

  private Transaction assetTransfer(Signer sender, ObjectNode json) {
    long asset = put(json, "asset", number() | 1);
    if (random.nextInt(3) == 0) {
      json.put("receiver", sender.address().bytes().toHexString()).put("amount", "0");
      return Transaction.optIn(sender, asset);
    }
    return Transaction.transferAsset(
        sender,
        asset,
        new Address(put(json, "receiver", hashOrZero())),
        new BigInteger(Long.toUnsignedString(put(json, "amount", number()))));
  }

  private Transaction creation(Signer sender, ObjectNode json) {
    int length = pick(PROGRAM_LENGTHS);
    Programs programs =
        new Programs(
            put(json, "approval", program(length - 3)),
            put(json, "clearState", program(3)),
            random.nextInt(3),
            random.nextInt(3));
    json.put("application", "0")
        .put("onCompletion", SDK_NAMES.get(OnCompletion.NO_OP))
        .put("globalUints", programs.globalUints())
        .put("globalByteSlices", programs.globalByteSlices())
        .put("extraPages", (length - 1) / 2_048);
    return Transaction.create(sender, programs, arguments(json.putArray("arguments")))
        .plus(references(0, json));
  }

  private Transaction call(Signer sender, ObjectNode json) {
    long called = put(json, "application", number() | 1);
    OnCompletion action = pick(List.of(OnCompletion.values()));
    json.put("onCompletion", SDK_NAMES.get(action));
    Transaction call =
        Transaction.call(sender, called, arguments(json.putArray("arguments")))
            .withOnCompletion(action)
            .plus(references(called, json));
    return action == OnCompletion.UPDATE
        ? call.withPrograms(
            put(json, "approval", program(300)), put(json, "clearState", program(3)))
        : call;
  }

  /** The SDK must be told the applications of the boxes, which our encoding adds by itself. */
  private References references(long called, ObjectNode json) {
    List<Address> accounts = list(random.nextInt(3), () -> new Address(hash()));
    List<Long> assets = list(random.nextInt(3), this::number).stream().distinct().toList();
    List<Long> applications = list(random.nextInt(3), () -> random.nextLong() | 1);
    List<Long> foreign = new ArrayList<>(applications);
    List<BoxReference> boxes = list(random.nextInt(4), () -> box(called, foreign));
    accounts.stream()
        .map(each -> each.bytes().toHexString())
        .forEach(json.putArray("accounts")::add);
    assets.stream().map(Long::toUnsignedString).forEach(json.putArray("assets")::add);
    foreign.stream().map(Long::toUnsignedString).forEach(json.putArray("applications")::add);
    ArrayNode described = json.putArray("boxes");
    for (BoxReference box : boxes) {
      described
          .addObject()
          .put("application", Long.toUnsignedString(box.applicationId()))
          .put("name", box.name().toHexString());
    }
    return new References(accounts, applications, assets, boxes);
  }

  private BoxReference box(long called, List<Long> foreign) {
    Bytes name = Bytes.random(pick(List.of(0, 1, 8, 64)), random);
    if (random.nextInt(3) == 0) {
      foreign.add(random.nextLong() | 1);
      return new BoxReference(foreign.getLast(), name);
    }
    return new BoxReference(
        pick(Stream.concat(Stream.of(0L, called), foreign.stream()).toList()), name);
  }

  private List<Bytes> arguments(ArrayNode json) {
    List<Bytes> arguments = list(pick(List.of(0, 1, 2, 3, 15, 16)), this::bytes);
    arguments.stream().map(Bytes::toHexString).forEach(json::add);
    return arguments;
  }

  /** Starts with a version, because the SDK refuses a program that looks like text. */
  private Bytes program(int length) {
    return Bytes.concatenate(Bytes.of(12), Bytes.random(length - 1, random));
  }

  private Bytes bytes() {
    int length = pick(LENGTHS);
    return random.nextInt(4) == 0 ? Bytes.wrap(new byte[length]) : Bytes.random(length, random);
  }

  private Bytes32 hashOrZero() {
    return random.nextInt(4) == 0 ? Bytes32.ZERO : hash();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static <T> List<T> list(int size, Supplier<T> element) {
    return Stream.generate(element).limit(size).toList();
  }

  private static long put(ObjectNode json, String field, long number) {
    json.put(field, Long.toUnsignedString(number));
    return number;
  }

  private static <T extends Bytes> T put(ObjectNode json, String field, T bytes) {
    json.put(field, bytes.toHexString());
    return bytes;
  }
}
