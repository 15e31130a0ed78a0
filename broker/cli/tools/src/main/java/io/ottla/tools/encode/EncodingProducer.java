package io.ottla.tools.encode;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.KnownOptions;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.registry.parse.Parser;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.Program;
import io.ottla.tools.probe.SecurityProbe;
import io.ottla.tools.registry.RegistryClient;
import io.ottla.tools.registry.RemoteSchemas;
import io.ottla.tools.shortname.ProducerTool;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The main class of {@code ottla produce --encode}. */
public final class EncodingProducer {
    private static final Option<String> LINE_READER = Option.text("--line-reader", "CLASS", "");

    private EncodingProducer() {}

    public static void main(String[] args) throws Throwable {
        Program.run(() -> produce(optionsIn(List.of(args))));
    }

    static Arguments optionsIn(List<String> arguments) {
        List<Option<?>> known = new ArrayList<>(AddedOptions.FOR_ENCODING);
        known.add(LINE_READER);
        return KnownOptions.parse(known, arguments);
    }

    private static void produce(Arguments options) throws Throwable {
        if (options.has(LINE_READER)) {
            throw new WrongUseException("--encode is a reader itself; leave out --line-reader");
        }
        ProducerTool kafka = ProducerTool.parse(options.unmatched());
        Properties ofProducer = kafka.producerSettings();
        Map<?, ?> ofReader = kafka.readerSettings();
        InputForm form = InputForm.of(options, ofReader);
        Map<Object, Object> settings = new HashMap<>(ofProducer);
        settings.putAll(ofReader);
        RegistryClient registry = RegistryClient.connect(options.value(ClientSettings.REGISTRY), settings);
        String topic = (String) ofReader.get("topic");
        Parser parser = new Parser(Program.formats());
        RecordEncoder encoder = new RecordEncoder(topic, options, registry, parser, Program::say);
        RemoteSchemas schemas = new RemoteSchemas(registry, parser);
        Doubts doubts = new Doubts(options, Program::say);
        Rounding rounding = new Rounding(topic, () -> schemas, doubts, Program::say);
        OrderCheck order = new OrderCheck(doubts);
        Function<Draft, ProducerRecord<byte[], byte[]>> records = draft -> {
            ProducerRecord<byte[], byte[]> record = encoder.encode(rounding.undo(draft));
            order.check(draft, record.key(), record.partition() == null ? -1 : record.partition());
            return record;
        };
        Input input = new Input(System.in, form);
        if (options.has(AddedOptions.DRY_RUN)) {
            long fitting = input.forEach(draft -> {
                var _ = records.apply(draft);
            });
            Program.say("records that fit: " + fitting + "; none was sent");
            return;
        }
        SecurityProbe.start(ofProducer);
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(ofProducer)) {
            // After Ctrl-C, the lines that were typed still go out.
            Runtime.getRuntime().addShutdownHook(new Thread(producer::close));
            new Sending(producer, kafka.isSync()).sendAll(input, records);
        }
    }
}
