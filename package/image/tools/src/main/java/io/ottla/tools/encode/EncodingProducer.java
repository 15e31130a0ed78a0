package io.ottla.tools.encode;

import io.ottla.schemas.parse.Parser;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.Program;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.registry.RegistryClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;

/** The main class of {@code ottla produce --encode}. */
public final class EncodingProducer {
    private EncodingProducer() {}

    public static void main(String[] args) throws Throwable {
        Program.run(() -> produce(optionsIn(List.of(args))));
    }

    static Options optionsIn(List<String> arguments) {
        return new Options(
                arguments,
                Set.of("--encode", "--dry-run", "--keep-partition", "--keep-timestamp"),
                Set.of(
                        "--schema-registry",
                        "--input",
                        "--json-form",
                        "--line-reader",
                        "--key-subject",
                        "--key-version",
                        "--key-message",
                        "--value-subject",
                        "--value-version",
                        "--value-message"));
    }

    private static void produce(Options options) throws Throwable {
        if (options.has("--line-reader")) {
            throw new WrongUseException("--encode is a reader itself; leave out --line-reader");
        }
        KafkaOptions kafka = KafkaOptions.parse(options.others());
        InputForm form = InputForm.of(options, kafka.ofReader());
        Map<Object, Object> settings = new HashMap<>(kafka.ofProducer());
        settings.putAll(kafka.ofReader());
        RegistryClient registry = RegistryClient.connect(options.value("--schema-registry"), settings);
        RecordEncoder encoder =
                new RecordEncoder(kafka.topic(), options, registry, new Parser(Program.formats()), Program::say);
        Input input = new Input(System.in, form);
        if (options.has("--dry-run")) {
            Program.say("records that fit: " + input.forEach(encoder::encode) + "; none was sent");
            return;
        }
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(kafka.ofProducer())) {
            // After Ctrl-C, the lines that were typed still go out.
            Runtime.getRuntime().addShutdownHook(new Thread(producer::close));
            new Sending(producer, kafka.isSync()).sendAll(input, encoder);
        }
    }
}
