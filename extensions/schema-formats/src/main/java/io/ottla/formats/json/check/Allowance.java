package io.ottla.formats.json.check;

import io.ottla.formats.json.pattern.TooCostlyException;
import java.util.function.LongConsumer;

/** The steps that the check of one record may take. They grow with its size, and more slowly once it is large. */
public final class Allowance implements LongConsumer {
    private final long steps;
    private long spent;

    public Allowance(long bytes) {
        steps = Math.min(100_000 + 100 * bytes, 5_000_000 + 4 * bytes);
    }

    /** @throws TooCostlyException if too few are left */
    @Override
    public void accept(long more) {
        spent += more;
        if (spent > steps) {
            throw new TooCostlyException("takes more than " + steps + " steps, the limit for its size");
        }
    }
}
