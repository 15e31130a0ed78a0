package io.ottla.formats.encode;

import io.ottla.registry.format.UnencodableException;
import java.math.BigDecimal;

/** The types of whole numbers. */
public enum Whole {
    INT32("-2147483648", "2147483647"),
    INT64("-9223372036854775808", "9223372036854775807"),
    UINT32("0", "4294967295"),
    UINT64("0", "18446744073709551615");

    private final BigDecimal min;
    private final BigDecimal max;

    Whole(String min, String max) {
        this.min = new BigDecimal(min);
        this.max = new BigDecimal(max);
    }

    /** Returns the number's lower 64 bits. It takes 5.0 for 5, but never rounds. */
    public long of(Given given) throws UnencodableException {
        BigDecimal number = given.decimal("a whole number");
        if (number.compareTo(min) < 0 || number.compareTo(max) > 0) {
            throw given.mustBe("from " + min + " to " + max);
        }
        BigDecimal stripped = number.stripTrailingZeros();
        if (stripped.scale() > 0) {
            throw given.mustBe("a whole number");
        }
        return stripped.longValue();
    }
}
