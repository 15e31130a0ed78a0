package io.ottla.tools.encode;

import io.ottla.option.Option;
import io.ottla.option.Usage;
import io.ottla.schemas.parse.Parser;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.Program;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.probe.SecurityProbe;
import io.ottla.tools.registry.RegistryClient;
import io.ottla.tools.shortname.ProducerTool;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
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
                new Usage().with(AddedOptions.ENCODE).with(Option.text("--line-reader", "CLASS", "")), arguments);
    }

    private static void produce(Options options) throws Throwable {
        if (options.has("--line-reader")) {
            throw new WrongUseException("--encode is a reader itself; leave out --line-reader");
        }
        ProducerTool kafka = ProducerTool.parse(options.others());
        Properties ofProducer = kafka.producerSettings();
        Map<?, ?> ofReader = kafka.readerSettings();
        InputForm form = InputForm.of(options, ofReader);
        Map<Object, Object> settings = new HashMap<>(ofProducer);
        settings.putAll(ofReader);
        RegistryClient registry = RegistryClient.connect(options.value("--schema-registry"), settings);
        RecordEncoder encoder = new RecordEncoder(
                (String) ofReader.get("topic"), options, registry, new Parser(Program.formats()), Program::say);
        Input input = new Input(System.in, form);
        if (options.has("--dry-run")) {
            Program.say("records that fit: " + input.forEach(encoder::encode) + "; none was sent");
            return;
        }
        SecurityProbe.start(ofProducer);
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(ofProducer)) {
            // After Ctrl-C, the lines that were typed still go out.
            Runtime.getRuntime().addShutdownHook(new Thread(producer::close));
            new Sending(producer, kafka.isSync()).sendAll(input, encoder::encode);
        }
    }
}
