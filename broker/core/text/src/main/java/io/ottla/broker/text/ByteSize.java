package io.ottla.broker.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a size in an option: a number of bytes, or one with a unit. 1kB is 1,000 bytes, and 1KiB is 1,024. */
public final class ByteSize {
    /** "Mb" usually means megabits, and "M" has two meanings. Both are refused. */
    private static final Pattern FORM =
            Pattern.compile("(?!.*[KMGT]b)(?i)(?:(\\d+)(?: ?B)?|(\\d+(?:\\.\\d+)?) ?([kMGT])(i?)B)(?:/s)?");

    private ByteSize() {}

    /** @throws IllegalArgumentException unless the text is a size of one byte or more */
    public static long parse(String text) {
        Matcher size = FORM.matcher(text);
        BigDecimal bytes = size.matches() ? bytesOf(size) : BigDecimal.ZERO;
        if (bytes.compareTo(BigDecimal.ONE) < 0 || bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a number of bytes from 1 on, such as 500000, 50MB or 1.5GiB");
        }
        return bytes.longValue();
    }

    private static BigDecimal bytesOf(Matcher size) {
        if (size.group(1) != null) {
            return new BigDecimal(size.group(1));
        }
        int power = "kmgt".indexOf(size.group(3).toLowerCase(Locale.ROOT)) + 1;
        BigDecimal base = BigDecimal.valueOf(size.group(4).isEmpty() ? 1_000 : 1_024);
        return new BigDecimal(size.group(2)).multiply(base.pow(power));
    }
}
