package io.ottla.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * The seeds for one run of a {@link Seeded} test. The quick tier has the first hundredth of them. The full tier goes on to
 * a tenth, or to the fifth seed if that is later. The long tier has all.
 *
 * <p>{@code -Dottla.seed} sets the first seed, and {@code -Dottla.seeds} their number.
 *
 * @param areMany true if the test may expect that even its rare cases occur
 */
public record Seeds(long first, long count, boolean areMany) {
    private static final int QUICK_SHARE = 100;
    private static final int FULL_SHARE = 10;
    private static final int FULL_SEEDS_MIN = 5;

    /** A run ends after this many failed seeds. */
    private static final int FAILURES_MAX = Integer.getInteger("ottla.failures", 10);

    /** One run of a test. */
    public interface Run {
        void with(long seed) throws Exception;
    }

    /** One run of a test that counts something. */
    public interface CountingRun {
        long with(long seed) throws Exception;
    }

    /** @param usual the number of seeds in the long tier */
    public static Seeds of(int usual, Tier tier, Properties options) {
        return of(usual, usual, true, tier, options);
    }

    /**
     * @param fullMax the most seeds that the full tier runs
     * @param isQuick false if the quick tier leaves the test out, so that the full tier begins with the first seed
     */
    public static Seeds of(int usual, int fullMax, boolean isQuick, Tier tier, Properties options) {
        long first = Long.parseLong(options.getProperty("ottla.seed", "1"));
        if (options.containsKey("ottla.seeds")) {
            long count = Long.parseLong(options.getProperty("ottla.seeds"));
            return new Seeds(first, count, count >= usual);
        }
        int quick = Math.ceilDiv(usual, QUICK_SHARE);
        int full = Math.min(usual, Math.max(FULL_SEEDS_MIN, usual / FULL_SHARE));
        return switch (tier) {
            case QUICK -> new Seeds(first, quick, false);
            case FULL -> {
                int done = isQuick ? quick : 0;
                int count = Math.min(fullMax, full - done);
                yield new Seeds(first + done, count, done + count == usual);
            }
            case LONG -> new Seeds(first, usual, true);
        };
    }

    /** Runs each seed. A failure names the options that repeat it, and has the next failed seeds as suppressed errors. */
    public void forEach(Run run) {
        sum(seed -> {
            run.with(seed);
            return 0;
        });
    }

    /** Runs each seed as {@link #forEach} does, and returns the sum of the counts. */
    public long sum(CountingRun run) {
        List<AssertionError> failures = new ArrayList<>();
        long sum = 0;
        for (long seed = first; seed < first + count && failures.size() < FAILURES_MAX; seed++) {
            try {
                sum += run.with(seed);
            } catch (Exception | Error e) {
                failures.add(new AssertionError("-Dottla.seed=" + seed + " -Dottla.seeds=1: " + e.getMessage(), e));
            }
        }
        if (!failures.isEmpty()) {
            AssertionError earliest = failures.removeFirst();
            failures.forEach(earliest::addSuppressed);
            throw earliest;
        }
        return sum;
    }
}
