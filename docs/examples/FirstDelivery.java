import dev.mallard.picsou.Cluster;
import dev.mallard.picsou.Member;
import dev.mallard.picsou.MemberKey;
import dev.mallard.picsou.Picsou;

/** Delivers one entry between two clusters of one member each. The arguments are two free ports. */
void main(String[] args) throws Exception {
  String[] ports = args.length == 2 ? args : new String[] {"7001", "7002"};
  Path folder = Files.createTempDirectory("picsou");
  MemberKey keyA = MemberKey.generate();
  MemberKey keyB = MemberKey.generate();
  Cluster a = Cluster.crashOnly(1, List.of(new Member(keyA.id(), 1, "127.0.0.1:" + ports[0])));
  Cluster b = Cluster.crashOnly(2, List.of(new Member(keyB.id(), 1, "127.0.0.1:" + ports[1])));

  try (Picsou sender = Picsou.builder(keyA, a, b).dataFolder(folder.resolve("a")).start();
      Picsou receiver = Picsou.builder(keyB, b, a).dataFolder(folder.resolve("b")).start()) {
    CountDownLatch applied = new CountDownLatch(1);
    receiver.deliver((index, payload) -> {
      IO.println("delivered entry " + index + ": " + StandardCharsets.UTF_8.decode(payload));
      receiver.confirm(index);
      applied.countDown();
    });
    sender.transmit(1, StandardCharsets.UTF_8.encode("hello"));
    applied.await();
    IO.println("quacked: " + sender.awaitQuacked(1, Duration.ofMinutes(1)));
  }
}
