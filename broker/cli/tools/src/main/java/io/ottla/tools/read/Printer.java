package io.ottla.tools.read;

import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.broker.text.terminal.Terminal;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Program;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.scan.Scan;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Writes to the standard output in large pieces, and shows the progress of a search that finds nothing for a while. */
final class Printer implements Scan.Observer {
    private static final int FLUSH_BYTES = 64 << 10;
    private static final long QUIET_NANOS = 500_000_000;
    private static final long FULL_PAUSE_NANOS = 200_000;

    /** The program that reads the output has ended, as {@code head} does. */
    static final class ClosedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final WritableByteChannel out;
    private final ProgressBar bar;
    private final Consumer<String> warnings;
    private final ByteText pending = new ByteText();
    private BooleanSupplier hasReaderEnded = () -> false;
    private Supplier<List<String>> writeCommand = List::of;
    private Optional<Supplier<String>> progress = Optional.empty();
    private boolean isFlawed;
    private long printedAtNanos = System.nanoTime();

    Printer(WritableByteChannel out, ProgressBar bar) {
        this(out, bar, Program::say);
    }

    Printer(WritableByteChannel out, ProgressBar bar, Consumer<String> warnings) {
        this.out = out;
        this.bar = bar;
        this.warnings = warnings;
    }

    static Printer ofStandardOutput() {
        Printer printer = new Printer(
                new FileOutputStream(FileDescriptor.out).getChannel(),
                new ProgressBar(System.err, Terminal.ofStandardError()));
        printer.hasReaderEnded = new PipeReader()::hasEnded;
        printer.writeCommand = PipeReader::writeCommand;
        return printer;
    }

    /** Returns the command line of the {@code ottla write} that gets the output. Empty if none is known. */
    List<String> writeCommand() {
        return writeCommand.get();
    }

    /** @param text stands beside the bar; empty for no bar */
    void showProgress(Optional<Supplier<String>> text) {
        bar.clear();
        progress = text;
    }

    void print(ConsumerRecord<byte[], byte[]> record, Layout layout) {
        layout.write(record, pending);
        if (pending.size() >= FLUSH_BYTES) {
            flush();
        }
    }

    void end(Layout layout) {
        layout.end(pending);
        flush();
    }

    @Override
    public void polled(long passed, long total) {
        flush();
        if (System.nanoTime() - printedAtNanos > QUIET_NANOS) {
            if (hasReaderEnded.getAsBoolean()) {
                throw new ClosedException();
            }
            progress.ifPresent(text -> bar.show(passed, total, text));
        }
    }

    @Override
    public void warn(String message) {
        bar.clear();
        warnings.accept(message);
    }

    /** Tells why the output is incomplete or may be wrong. The command goes on, and fails at its end. */
    @Override
    public void warnOfFlaw(String message) {
        isFlawed = true;
        warn(message);
    }

    boolean isFlawed() {
        return isFlawed;
    }

    void flush() {
        if (pending.size() == 0) {
            return;
        }
        bar.clear();
        try {
            write(pending.drainBytes());
        } catch (IOException failure) {
            throw isPipe()
                    ? new ClosedException()
                    : new FailedException("cannot write the output: " + failure.getMessage());
        }
        printedAtNanos = System.nanoTime();
    }

    /** A full pipe takes nothing if another program, such as Node.js or ssh, has made that pipe non-blocking. */
    private void write(ByteBuffer bytes) throws IOException {
        int end = bytes.limit();
        while (bytes.position() < end) {
            // The channel copies each piece into direct memory.
            bytes.limit(Math.min(end, bytes.position() + 2 * FLUSH_BYTES));
            if (out.write(bytes) == 0) {
                LockSupport.parkNanos(FULL_PAUSE_NANOS);
            }
        }
    }

    /** The message of a broken pipe depends on the user's language. But only a file has a position. */
    private boolean isPipe() {
        try {
            return !(out instanceof SeekableByteChannel file) || file.position() < 0;
        } catch (IOException noPosition) {
            return true;
        }
    }
}
