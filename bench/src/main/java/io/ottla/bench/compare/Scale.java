package io.ottla.bench.compare;

import java.time.Duration;

/**
 * The number of rounds in a comparison of Ottla with Kafka, and the durations of its measurements.
 *
 * @param rounds how many times each family of cases is measured. A family may ask for fewer rounds
 * @param warmUpSeconds the duration of the load before measuring begins
 * @param settleSeconds the longest additional wait for the broker's JIT compilers
 * @param seconds the duration of a measurement
 * @param divisor 1, or more in a trial run. It divides the durations and sizes that a case sets itself
 */
record Scale(int rounds, double warmUpSeconds, double settleSeconds, double seconds, int divisor, Choices choices) {
    static final Scale QUICK = new Scale(2, 1, 5, 2.5, 1, Choices.USUAL);
    static final Scale ALL = new Scale(3, 1, 25, 4, 1, Choices.USUAL);

    /** Shows that the cases work. Its figures mean nothing. */
    static final Scale TRIAL = new Scale(2, 0.5, 1, 1, 20, Choices.USUAL);

    Scale atMost(int otherRounds) {
        return new Scale(Math.min(rounds, otherRounds), warmUpSeconds, settleSeconds, seconds, divisor, choices);
    }

    Scale with(Choices chosen) {
        return new Scale(
                rounds,
                warmUpSeconds,
                chosen.warmUp().map(time -> time.toMillis() / 1e3).orElse(settleSeconds),
                chosen.measured().map(time -> time.toMillis() / 1e3).orElse(seconds),
                divisor,
                chosen);
    }

    boolean isTrial() {
        return divisor > 1;
    }

    Duration warmUpOr(Duration inFullRun) {
        return choices.warmUp().orElse(of(inFullRun));
    }

    Duration measuredOr(Duration inFullRun) {
        return choices.measured().orElse(of(inFullRun));
    }

    Duration of(Duration inFullRun) {
        return inFullRun.dividedBy(divisor);
    }

    Duration measured() {
        return duration(seconds);
    }

    static Duration duration(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1e3));
    }
}
