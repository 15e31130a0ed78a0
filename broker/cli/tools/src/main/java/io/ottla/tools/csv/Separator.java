package io.ottla.tools.csv;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.tools.command.FailedException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The character between cells. */
public final class Separator {
    public static final Option<String> OPTION =
            Option.text("--separator", "CHAR", "Such as ';' or tab. By default, the first row shows it.");

    private static final String USUAL = ",;\t|";

    private Separator() {}

    public static Optional<Character> givenIn(Arguments options) {
        return options.matching(OPTION, "tab|\\\\t|[\\t -~&&[^\"]]", "one character, or 'tab'")
                .map(text -> text.length() > 1 ? '\t' : text.charAt(0));
    }

    /** Returns the usual separator that a row has most often outside of quotes. Empty if it has none. */
    static Optional<Character> shownBy(String row) {
        ToLongFunction<Character> count = separator -> countIn(row, separator);
        List<Character> ranked = USUAL.chars()
                .mapToObj(each -> (char) each)
                .sorted(Comparator.comparingLong(count).reversed())
                .toList();
        long most = count.applyAsLong(ranked.getFirst());
        if (most > 0 && most == count.applyAsLong(ranked.get(1))) {
            throw new FailedException("the separator may be " + nameOf(ranked.getFirst()) + " or "
                    + nameOf(ranked.get(1)) + "; name it by --separator");
        }
        return most > 0 ? Optional.of(ranked.getFirst()) : Optional.empty();
    }

    /** Counts a separator outside of quotes. */
    static long countIn(String row, char separator) {
        return row.replaceAll("\"[^\"]*+\"", "")
                .chars()
                .filter(each -> each == separator)
                .count();
    }

    static String nameOf(char separator) {
        return separator == '\t' ? "tab" : "'" + separator + "'";
    }
}
