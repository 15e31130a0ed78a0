package io.ottla.broker.observe.status.print;

import io.ottla.broker.observe.status.Finding;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the commands of findings for a shell. Each argument stays one word, whatever a client has named its group.
 *
 * @param connection the options by which the user has reached the cluster
 */
public record CommandLines(List<String> connection) {
    private static final Pattern PLAIN = Pattern.compile("[\\w@+:,./-][\\w@+:,./=-]*");

    /** The characters that move the cursor or turn the direction of text. */
    static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** Returns empty for no arguments, and if one holds a NUL, which no program can be given. */
    public Optional<String> of(List<String> arguments) {
        if (arguments.isEmpty() || arguments.stream().anyMatch(word -> word.indexOf('\0') >= 0)) {
            return Optional.empty();
        }
        return Optional.of(arguments.stream()
                .flatMap(word -> word.equals(Finding.CONNECTION) ? connection.stream() : Stream.of(word))
                .map(CommandLines::quoted)
                .collect(Collectors.joining(" ", "ottla ", "")));
    }

    private static String quoted(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        if (UNPRINTABLE.matcher(word).find()) {
            return escaped(word);
        }
        // A backslash stands outside the quotes too, since fish reads it as an escape inside them.
        return "'" + word.replaceAll("['\\\\]", "'\\\\$0'") + "'";
    }

    /** Writes each special byte in octal, as bash, zsh and ksh read it. */
    private static String escaped(String word) {
        StringBuilder text = new StringBuilder("$'");
        for (byte each : word.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = each > 0 && (Character.isLetterOrDigit(each) || each == '-' || each == '=');
            text.append(isPlain ? Character.toString(each) : String.format(Locale.ROOT, "\\%03o", each & 0xFF));
        }
        return text.append('\'').toString();
    }
}
