package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.SafeText;
import io.ottla.broker.text.terminal.Terminal;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.HexFormat;

/** Prepares the content of records for a terminal: it escapes control characters and binary data, and adds colours. */
record Screen(Terminal terminal) {
    boolean isPresent() {
        return terminal.isPresent();
    }

    /** @param name the field's name in a template */
    String field(String name, byte[] bytes) {
        if (bytes == null) {
            return terminal.paint(Colour.FAINT, "null");
        }
        String text = textOf(bytes);
        if (name.equals("value") && (text.startsWith("{") || text.startsWith("["))) {
            return json(text);
        }
        String safe = SafeText.escaped(text);
        return switch (name) {
            case "value" -> safe;
            case "key" -> terminal.paint(Colour.YELLOW, safe);
            default -> terminal.paint(Colour.CYAN, safe);
        };
    }

    /** Colours the names and the strings. The escapes leave the meaning of valid JSON as it is. */
    String json(String json) {
        String text = SafeText.escaped(json);
        StringBuilder painted = new StringBuilder();
        int at = 0;
        for (int start = text.indexOf('"'); start >= 0; start = text.indexOf('"', at)) {
            int end = start + 1;
            while (end < text.length() && text.charAt(end) != '"') {
                end += text.charAt(end) == '\\' ? 2 : 1;
            }
            end = Math.min(end + 1, text.length());
            Colour colour = text.startsWith(":", end) ? Colour.BLUE : Colour.GREEN;
            painted.append(text, at, start).append(terminal.paint(colour, text.substring(start, end)));
            at = end;
        }
        return painted.append(text, at, text.length()).toString();
    }

    /** Writes each byte that is not UTF-8 like {@code \xff}. */
    static String textOf(byte[] bytes) {
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer letters = CharBuffer.allocate(bytes.length);
        StringBuilder text = new StringBuilder();
        while (in.hasRemaining()) {
            CoderResult result = decoder.decode(in, letters.clear(), true);
            text.append(letters.flip());
            if (result.isError()) {
                text.append("\\x").append(HexFormat.of().toHexDigits(in.get()));
            }
        }
        return text.toString();
    }
}
