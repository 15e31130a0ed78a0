package io.ottla.broker.text.terminal;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures a terminal and its text in columns. */
public final class TerminalWidth {
    private static final int DEFAULT_COLUMNS = 80;
    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("\\d+ ([1-9]\\d{0,3})\\s*");

    private TerminalWidth() {}

    /** Returns the width of this process's terminal, or 80 if the width is unknown. Each call runs {@code stty}. */
    static int columns() {
        ProcessBuilder stty = new ProcessBuilder("stty", "size")
                .redirectInput(new File("/dev/tty"))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream printed = stty.start().getInputStream()) {
            Matcher size = ROWS_AND_COLUMNS.matcher(new String(printed.readAllBytes(), StandardCharsets.UTF_8));
            return size.matches() ? Integer.parseInt(size.group(1)) : DEFAULT_COLUMNS;
        } catch (IOException withoutSttyOrTerminal) {
            return DEFAULT_COLUMNS;
        }
    }

    /** Returns the columns that a text without control characters takes. East Asian letters and emoji take two. */
    public static int of(String text) {
        return text.codePoints().map(TerminalWidth::ofLetter).sum();
    }

    /** Returns the longest beginning of the text that fits. */
    static String truncate(String text, int columns) {
        int end = 0;
        int used = 0;
        while (end < text.length()) {
            used += ofLetter(text.codePointAt(end));
            if (used > columns) {
                break;
            }
            end = text.offsetByCodePoints(end, 1);
        }
        return text.substring(0, end);
    }

    private static int ofLetter(int letter) {
        if (Character.getType(letter) == Character.NON_SPACING_MARK) {
            return 0;
        }
        boolean isWide = (letter >= 0x1100 && letter <= 0x115f)
                || (letter >= 0x2e80 && letter <= 0xd7a3)
                || (letter >= 0xff01 && letter <= 0xff60)
                || Character.isIdeographic(letter)
                || Character.isEmojiPresentation(letter);
        return isWide ? 2 : 1;
    }
}
