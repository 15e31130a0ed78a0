package io.ottla.broker.api.sign;

import io.ottla.broker.data.zone.CrossingReads;
import io.ottla.broker.data.zone.CrossingReads.Sum;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a sum of {@link CrossingReads} into a sign and back. The detail is like {@code OLD_CLIENT 10.1.0.7 zone-a}. */
public final class CrossingReadsSign {
    private static final int WORDS = 3;

    private CrossingReadsSign() {}

    public static Sign of(Sum sum) {
        return Sign.ofBroker(
                Sign.Type.READS_CROSS_ZONES, sum.bytes(), sum.cause() + " " + sum.address() + " " + sum.rack());
    }

    /** Returns empty for any other sign, and for a cause that only a later release knows. */
    public static Optional<Sum> in(Sign sign) {
        String[] words = sign.detail().split(" ", WORDS);
        if (sign.type() != Sign.Type.READS_CROSS_ZONES || words.length < WORDS) {
            return Optional.empty();
        }
        return Stream.of(CrossingReads.Cause.values())
                .filter(cause -> cause.name().equals(words[0]))
                .findFirst()
                .map(cause -> new Sum(cause, sign.amount(), words[1], words[2]));
    }
}
