package io.ottla.broker.security.jaas;

import io.ottla.broker.security.jaas.JaasText.InvalidJaasException;
import io.ottla.broker.text.FileText;

/**
 * Splits a JAAS configuration into words, quoted texts and marks. For use by one thread.
 *
 * <p>Quoted texts and comments follow {@link java.io.StreamTokenizer}, which Java and Kafka use. The rest is more
 * tolerant: special blanks and invisible characters do no harm, {@code #} begins a comment, and a value without quotes
 * may be a number or a path.
 */
final class JaasTokens {
    private static final String MARKS = "{};=";

    /** The quotes of word processors and web pages. Java would make them part of a password or other value. */
    private static final String CURLY_QUOTES = "\u201C\u201D\u201E\u2018\u2019";

    private static final String LINE_ENDS = "\r\n";
    private static final String SPECIAL_LINE_ENDS = "\u0085\u2028\u2029";

    private final String text;

    /** Java knows only the usual line ends. The special ones end a comment only in a text that has no others. */
    private final String commentEnds;

    private int at;
    private boolean isInUse = true;

    /** A clause about a quote or comment without an end. Java allows both, but they often cause a later error. */
    private String unclosed = "";

    JaasTokens(String text) {
        this.text = text;
        this.commentEnds = next(LINE_ENDS) < text.length() ? LINE_ENDS : SPECIAL_LINE_ENDS;
    }

    /** Sets whether the following text is used. Only then are curly quotes and a wrong encoding refused. */
    void setInUse(boolean isInUse) {
        this.isInUse = isInUse;
    }

    boolean hasNext() {
        skipBlanks("/");
        return at < text.length();
    }

    /** Reads a word or a quoted text. */
    String text(String expected) throws InvalidJaasException {
        skipBlanks("/");
        return read(expected);
    }

    /** Like {@link #text}, but a single slash begins a path instead of a comment. */
    String value(String expected) throws InvalidJaasException {
        skipBlanks("//");
        return read(expected);
    }

    private String read(String expected) throws InvalidJaasException {
        if (at == text.length() || MARKS.indexOf(text.charAt(at)) >= 0) {
            throw wrong(expected);
        }
        if (isInUse && CURLY_QUOTES.indexOf(text.charAt(at)) >= 0) {
            throw wrong("a straight quote in place of a curly one");
        }
        int start = at;
        String read = text.charAt(at) == '"' || text.charAt(at) == '\'' ? quoted() : word();
        if (isInUse && read.indexOf(FileText.UNDECODABLE) >= 0) {
            at = start;
            throw wrong("text in UTF-8");
        }
        return read;
    }

    /** Reads this mark. Throws if anything else comes next. */
    void mark(char mark) throws InvalidJaasException {
        if (!skip(mark)) {
            throw wrong("\"" + mark + "\"");
        }
    }

    /** Reads this mark if it is next. */
    boolean skip(char mark) {
        boolean isNext = hasNext() && text.charAt(at) == mark;
        at += isNext ? 1 : 0;
        return isNext;
    }

    InvalidJaasException wrong(String expected) {
        return new InvalidJaasException("at " + place(at) + ", there should be " + expected + unclosed);
    }

    private String place(int index) {
        String[] lines = text.substring(0, index).split("\\R", -1);
        int line = lines.length;
        int column = FileText.plain(lines[line - 1]).length() + 1;
        return line == 1 ? "character " + column : "line " + line + ", character " + column;
    }

    private String word() {
        int start = at;
        while (at < text.length() && !endsWord(text.charAt(at))) {
            at++;
        }
        return FileText.plain(text.substring(start, at));
    }

    private boolean endsWord(char next) {
        // The slashes of an address, as in https://host, begin no comment.
        boolean isComment = text.startsWith("/*", at)
                || (text.startsWith("//", at) && !text.startsWith(":", at - 1) && !text.startsWith(":/", at - 2));
        return isComment || isBlank(next) || next == '"' || MARKS.indexOf(next) >= 0;
    }

    private static boolean isBlank(char character) {
        return Character.isISOControl(character) || Character.isSpaceChar(character);
    }

    /** Reads up to the closing quote, or else to the end of the line. */
    private String quoted() {
        int start = at;
        char quote = text.charAt(at++);
        StringBuilder value = new StringBuilder();
        while (at < text.length() && text.charAt(at) != quote && LINE_ENDS.indexOf(text.charAt(at)) < 0) {
            if (text.charAt(at) == '\\' && at + 1 < text.length()) {
                at++;
                value.append(escaped());
            } else {
                value.append(text.charAt(at));
            }
            at++;
        }
        if (at < text.length() && text.charAt(at) == quote) {
            at++;
        } else {
            unclosed = "; the quote at " + place(start) + " is not closed in its line";
        }
        return value.toString();
    }

    /** Reads the letter or the octal number after a backslash, by the rules of {@link java.io.StreamTokenizer}. */
    private char escaped() {
        char first = text.charAt(at);
        if (!isOctalDigit(at)) {
            return unescaped(first);
        }
        int code = first - '0';
        int last = at + (first <= '3' ? 2 : 1);
        while (at < last && isOctalDigit(at + 1)) {
            at++;
            code = code * 8 + text.charAt(at) - '0';
        }
        return (char) code;
    }

    private boolean isOctalDigit(int index) {
        return index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '7';
    }

    private static char unescaped(char letter) {
        return switch (letter) {
            case 'a' -> 0x7;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'v' -> 0xB;
            default -> letter;
        };
    }

    /** Skips blanks and comments. {@code lineComment} begins a comment that ends with its line. */
    private void skipBlanks(String lineComment) {
        while (at < text.length()) {
            if (isBlank(text.charAt(at)) || Character.getType(text.charAt(at)) == Character.FORMAT) {
                at++;
            } else if (text.startsWith("/*", at)) {
                int end = text.indexOf("*/", at + 2);
                if (end < 0) {
                    unclosed = "; the comment at " + place(at) + " is not closed";
                }
                at = end < 0 ? text.length() : end + 2;
            } else if (text.startsWith(lineComment, at) || text.charAt(at) == '#') {
                at = next(commentEnds);
            } else {
                return;
            }
        }
    }

    /** The index of the next of these characters, or the length of the text. */
    private int next(String characters) {
        int index = at;
        while (index < text.length() && characters.indexOf(text.charAt(index)) < 0) {
            index++;
        }
        return index;
    }
}
