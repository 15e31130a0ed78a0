package io.ottla.tools.shortname;

import io.ottla.tools.command.Failures;
import io.ottla.tools.command.Program;
import io.ottla.tools.probe.SecurityProbe;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.utils.internals.Exit;

/** Kafka's console producer, with its options as that tool reads and merges them. */
public final class ProducerTool {
    private static final String TOOL = "org.apache.kafka.tools.ConsoleProducer";

    private final Object options;

    private ProducerTool(Object options) {
        this.options = options;
    }

    public static void main(String[] args) throws Throwable {
        Optional<String> failure = parse(List.of(args)).run();
        failure.ifPresent(Program::say);
        Exit.exit(failure.isPresent() ? 1 : 0);
    }

    /** Ends the process if an argument is wrong. */
    public static ProducerTool parse(List<String> arguments) throws Throwable {
        return new ProducerTool(
                Hidden.create(TOOL + "$ConsoleProducerOptions", (Object) arguments.toArray(String[]::new)));
    }

    /** Call this only once, since it reads the file of settings, which may be a pipe. */
    public Properties producerSettings() throws Throwable {
        return (Properties) Hidden.call(options, "producerProps");
    }

    public Map<?, ?> readerSettings() throws Throwable {
        return (Map<?, ?>) Hidden.call(options, "readerProps");
    }

    public boolean isSync() throws Throwable {
        return (Boolean) Hidden.call(options, "sync");
    }

    /** Sends the standard input. Returns the first refusal, which Kafka's tool would only log. */
    private Optional<String> run() throws Throwable {
        Object tool = Hidden.create(TOOL);
        Object reader = Hidden.call(tool, "messageReader", options);
        Properties settings = producerSettings();
        SecurityProbe.start(settings);
        WatchedProducer producer = new WatchedProducer(settings);
        Exit.addShutdownHook("producer-shutdown-hook", producer::close);
        try {
            Hidden.call(tool, "loopReader", producer, reader, isSync());
        } catch (KafkaException | ExecutionException failure) {
            if (producer.firstRefusal.get() == null) {
                throw failure;
            }
        }
        producer.flush();
        return Optional.ofNullable(producer.firstRefusal.get())
                .map(refusal -> Failures.describe(refusal) + " (records written: " + producer.written + ")");
    }

    private static final class WatchedProducer extends KafkaProducer<byte[], byte[]> {
        private final AtomicLong written = new AtomicLong();
        private final AtomicReference<Exception> firstRefusal = new AtomicReference<>();

        WatchedProducer(Properties settings) {
            super(settings);
        }

        /** Like Kafka's tool, this goes on after a refused record. No record can follow a refused login. */
        @Override
        public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback ofTool) {
            if (firstRefusal.get() instanceof AuthenticationException login) {
                throw login;
            }
            return super.send(record, (metadata, refusal) -> {
                if (refusal == null) {
                    written.incrementAndGet();
                } else {
                    firstRefusal.compareAndSet(null, refusal);
                }
                if (ofTool != null) {
                    ofTool.onCompletion(metadata, refusal);
                }
            });
        }
    }
}
