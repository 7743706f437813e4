package dev.mallard.testnet.app;

import dev.mallard.cli.common.JsonOption;
import dev.mallard.testnet.campaign.CampaignRun;
import dev.mallard.testnet.campaign.check.Verdict;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.campaign.schedule.ScheduleGenerator;
import dev.mallard.testnet.sim.run.RunLog;
import dev.mallard.text.Report;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mallard campaign}. */
@Command(
    name = "campaign",
    description = {
      "Run the EVM connector, follower, submitter and health checks against generated RPC, chain,"
          + " clock and restart faults, in virtual time.",
      "Exits with 0 if all properties (safety, recovery, progress, truth, cost) held in every run,"
          + " and otherwise with 1; see docs/internals/CAMPAIGN.md."
    })
final class CampaignCommand extends DevCommand {

  private static final int SEEDS_MAX = 100_000_000;
  private static final int JOBS_MAX = 256;

  @ArgGroup(multiplicity = "1")
  private Mode mode = new Mode();

  @Option(names = "--from", paramLabel = "S", description = "First seed of --seeds (default: 0).")
  private int from;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Seeds to run in parallel (default: the number of cores).")
  private int jobs = Math.min(JOBS_MAX, Runtime.getRuntime().availableProcessors());

  @Mixin private JsonOption json = new JsonOption();

  /** The output of {@code --json}. */
  record Document(
      boolean ok, long from, int seeds, long entries, long requests, List<FailedSeed> failures) {}

  record FailedSeed(long seed, String failure) {}

  /** The mutually exclusive modes of the command. */
  static final class Mode {
    @Option(names = "--seeds", paramLabel = "N", description = "Run N seeds.")
    private int seeds;

    @Option(
        names = "--seed",
        paramLabel = "S",
        description = "Run one seed, and print its schedule and trace.")
    private @Nullable Long seed;

    @Option(
        names = "--shrink",
        paramLabel = "S",
        description =
            "Like --seed, but first remove the faults that are not needed to reproduce the"
                + " failure.")
    private @Nullable Long shrink;
  }

  @Override
  public Integer call() throws InterruptedException, ExecutionException {
    require(from == 0 || (mode.seed == null && mode.shrink == null), "--from needs --seeds");
    if (mode.seed != null) {
      return runAndPrint(ScheduleGenerator.draw(mode.seed));
    }
    if (mode.shrink != null) {
      Schedule whole = ScheduleGenerator.draw(mode.shrink);
      Optional<Verdict.Failure> failure = CampaignRun.run(whole, line -> {}).failure();
      return runAndPrint(failure.map(it -> CampaignRun.shrink(whole, it.property())).orElse(whole));
    }
    return runSeeds(requireInRange("--seeds", mode.seeds, 1, SEEDS_MAX));
  }

  private int runAndPrint(Schedule schedule) {
    schedule.describe().forEach(json::printText);
    CampaignRun.Result result = CampaignRun.run(schedule, json::printText);
    json.printText(
        result.failure().map(failure -> "FAILED: " + failure).orElse("All properties held."));
    List<FailedSeed> failures =
        result.failure().stream()
            .map(it -> new FailedSeed(schedule.seed(), it.toString()))
            .toList();
    Document document =
        new Document(
            failures.isEmpty(), schedule.seed(), 1, result.entries(), result.requests(), failures);
    return json.render(Report.of(List.of(), document, failures.isEmpty()));
  }

  private int runSeeds(int count) throws InterruptedException, ExecutionException {
    long startNanos = System.nanoTime();
    RunLog log = new RunLog(json.text());
    AtomicLong next = new AtomicLong();
    Map<Long, FailedSeed> failed = new ConcurrentSkipListMap<>();
    AtomicLong entries = new AtomicLong();
    AtomicLong requests = new AtomicLong();
    Callable<Long> worker =
        () -> {
          long done;
          while ((done = next.getAndIncrement()) < count) {
            long seed = from + done;
            CampaignRun.Result result = CampaignRun.run(ScheduleGenerator.draw(seed), line -> {});
            entries.addAndGet(result.entries());
            requests.addAndGet(result.requests());
            if (result.failure().isPresent()) {
              failed.put(seed, new FailedSeed(seed, result.failure().get().toString()));
              log.print("seed " + seed + ": " + result.failure().get());
            }
            log.progress("  " + done + " of " + count + " seeds, " + failed.size() + " failed");
          }
          return done;
        };
    try (ExecutorService threads =
        Executors.newFixedThreadPool(requireInRange("--jobs", jobs, 1, JOBS_MAX))) {
      for (Future<Long> job : threads.invokeAll(Collections.nCopies(jobs, worker))) {
        long _ = job.get();
      }
    }
    json.printText(
        String.format(
            Locale.ROOT,
            "%,d seeds from %d, %d failed; %,d entries, %,d RPC requests; %.0f s",
            count,
            from,
            failed.size(),
            entries.get(),
            requests.get(),
            (System.nanoTime() - startNanos) / 1e9));
    Document document =
        new Document(
            failed.isEmpty(),
            from,
            count,
            entries.get(),
            requests.get(),
            List.copyOf(failed.values()));
    return json.render(Report.of(List.of(), document, failed.isEmpty()));
  }
}
