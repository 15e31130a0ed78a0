package io.ottla.broker.text;

import io.ottla.broker.text.terminal.SafeText;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/** Writes a name into a command that a user may paste into a shell. */
public final class ShellWord {
    /** The characters that move the cursor or turn the direction of text. */
    public static final Pattern UNPRINTABLE = SafeText.UNPRINTABLE;

    private static final Pattern PLAIN = Pattern.compile("[\\w@+:,./-][\\w@+:,./=-]*");

    private ShellWord() {}

    /** Returns the name as one word that the shell does not expand. A plain name gets no quotes. */
    public static String of(String word) {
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
