package io.ottla.broker.cli;

import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.text.ByteSize;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options that the commands which copy records share: mirrors, backups, restores and moves of replicas. */
final class CopyOptions {
    static final Option<List<String>> ACCEPT = Option.of(
                    "--accept",
                    "NAME",
                    CopyOptions::nameOfGap,
                    "What may stay behind, as a refusal names it; separated by commas.")
            .commaSeparated();
    static final Option<Boolean> DRY_RUN = Option.flag("--dry-run", "Only checks, and lists the topics.");

    /** A comma outside of braces and brackets, or a blank at an end of a name. */
    private static final Pattern LIST = Pattern.compile("(?<!\\\\),(?![^{\\[]*[}\\]])|(^|\\|)\\s|\\s(\\||$)");

    private static final Pattern WILDCARD = Pattern.compile("(?<!\\\\)[\\w-]\\*");

    private CopyOptions() {}

    /** @param limit begins the description, such as "Limits the copying" */
    static Option<Long> throttle(String limit) {
        return Option.of(
                "--throttle", "BYTES_PER_SECOND", ByteSize::parse, limit + ", such as 50MB; no limit by default.");
    }

    static Option<String> pattern(String name, String description) {
        return Option.of(name, "PATTERN", CopyOptions::regularExpression, description);
    }

    static Set<String> accepted(Arguments parsed) {
        return Set.copyOf(parsed.all(ACCEPT));
    }

    /** Refuses lists and wildcards, too. They are valid, but would leave out topics or groups without a word. */
    private static String regularExpression(String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "a pattern has at most 32,767 bytes; write '.*' for any text, as in 'orders.*'");
        }
        if (text.isBlank() || LIST.matcher(text).find()) {
            throw new IllegalArgumentException(
                    "'" + text
                            + "' would match too little; write several names as 'orders|payments', without blanks, and a name's own comma as \\,");
        }
        if (WILDCARD.matcher(text).find()) {
            throw new IllegalArgumentException("the star in '" + text
                    + "' only repeats the character before it; write '.*' for any text, as in 'orders.*'");
        }
        try {
            return Pattern.compile(text).pattern();
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no regular expression (" + e.getDescription() + "); '.*' matches all");
        }
    }

    private static String nameOfGap(String text) {
        if (Gap.Kind.in(text.strip()).isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no name from a refusal, such as topic:orders; the kinds are "
                            + Stream.of(Gap.Kind.values()).map(Gap.Kind::id).collect(Collectors.joining(", ")));
        }
        return text.strip();
    }
}
