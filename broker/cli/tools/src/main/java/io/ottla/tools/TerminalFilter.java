package io.ottla.tools;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.regex.Pattern;

/**
 * Replaces control characters by {@code ?} on their way to a terminal. Kafka's tools print records, group ids and client
 * ids as they are, so any client could otherwise clear the screen or forge lines. The {@link PrintStream} around this
 * filter keeps threads apart.
 */
final class TerminalFilter extends OutputStream {
    /** Line feeds and tabs stay, and so do the joiners that emoji and Persian need. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n\\t\\u200c\\u200d]]");

    private final PrintStream terminal;
    private final CharsetDecoder decoder;

    /** The first bytes of a character whose others are still to come. */
    private ByteBuffer pending = ByteBuffer.allocate(0);

    private TerminalFilter(PrintStream terminal) {
        this.terminal = terminal;
        this.decoder = terminal.charset()
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
    }

    /** Filters each standard stream that {@code bin/ottla} has found to be a terminal. */
    static void install() {
        if (Boolean.getBoolean("ottla.terminal.out")) {
            System.setOut(around(System.out));
        }
        if (Boolean.getBoolean("ottla.terminal.err")) {
            System.setErr(around(System.err));
        }
    }

    static PrintStream around(PrintStream terminal) {
        return new PrintStream(new TerminalFilter(terminal), true, terminal.charset());
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        ByteBuffer all = ByteBuffer.allocate(pending.remaining() + length)
                .put(pending)
                .put(bytes, offset, length)
                .flip();
        CharBuffer text = CharBuffer.allocate(all.remaining());
        decoder.decode(all, text, false);
        pending = all;
        terminal.print(CONTROL.matcher(text.flip()).replaceAll("?"));
    }

    @Override
    public void flush() {
        terminal.flush();
    }
}
