package io.ottla.tools.encode;

import java.util.Optional;

/**
 * Notices JSON that has probably passed through jq 1.6 or JavaScript, where no original bytes can give the digits back.
 * One exact number shows that the input's large numbers were not rounded.
 */
public final class LargeNumbers {
    /** A double holds each whole number with fewer digits. */
    private static final int DIGITS_MIN = 16;

    private Optional<String> suspect = Optional.empty();
    private boolean hasUnrounded;

    public void note(String json) {
        if (!hasUnrounded && hasManyDigits(json)) {
            JsonNumbers numbers = new JsonNumbers(json);
            hasUnrounded = numbers.hasUnrounded();
            suspect = suspect.or(numbers::anyRounded);
        }
    }

    /** Spares most texts the parser. */
    private static boolean hasManyDigits(String json) {
        int digits = 0;
        for (int at = 0; at < json.length() && digits < DIGITS_MIN; at++) {
            digits = Character.isDigit(json.charAt(at)) ? digits + 1 : 0;
        }
        return digits == DIGITS_MIN;
    }

    /** Call this after the whole input. */
    public Optional<String> warning() {
        return suspect.filter(number -> !hasUnrounded)
                .map(number -> "numbers such as " + number + " are stored as the lines have them, but a program such as"
                        + " jq may have rounded them");
    }
}
