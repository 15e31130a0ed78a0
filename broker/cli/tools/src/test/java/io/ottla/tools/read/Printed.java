package io.ottla.tools.read;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.broker.text.terminal.Terminal;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.registry.LazyRegistry;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * What {@code ottla read t} has put into a pipe.
 *
 * @param hasFailed true for the exit code 1
 */
public record Printed(byte[] output, List<String> warnings, boolean hasFailed) {
    public static Printed by(FakeLogs logs, LazyRegistry registry, String... arguments) {
        return by(logs, registry, Map.of(), arguments);
    }

    /** @param registry null to decode nothing */
    static Printed by(
            FakeLogs logs, LazyRegistry registry, Map<TopicPartition, Long> highWatermarks, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<String> warnings = new ArrayList<>();
        Reading reading = readingOf(registry, out, warnings::add, arguments);
        try {
            reading.readToEnds(logs, partitions -> highWatermarks);
            return new Printed(out.toByteArray(), warnings, false);
        } catch (FailedException failure) {
            return new Printed(out.toByteArray(), warnings, true);
        }
    }

    static Reading readingOf(LazyRegistry registry, OutputStream out, Consumer<String> warnings, String... arguments) {
        Arguments options = ReadOptions.parse(
                Stream.concat(Stream.of("t"), Stream.of(arguments)).toList());
        return new Reading(
                options,
                Selection.of(options, ZonedDateTime.now(ZoneOffset.UTC)),
                new Decoder(registry, registry != null, warnings),
                new Screen(Terminal.NONE),
                new Printer(Channels.newChannel(out), new ProgressBar(System.err, Terminal.NONE), warnings));
    }
}
