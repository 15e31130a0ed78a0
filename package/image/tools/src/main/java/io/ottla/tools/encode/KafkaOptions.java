package io.ottla.tools.encode;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The options of Kafka's console producer, as that tool reads and merges them. Its class for them is not public. */
record KafkaOptions(Properties ofProducer, Map<?, ?> ofReader, boolean isSync) {
    /** Ends the process if an argument is wrong. */
    static KafkaOptions parse(List<String> arguments) throws Throwable {
        Constructor<?> parser = Class.forName("org.apache.kafka.tools.ConsoleProducer$ConsoleProducerOptions")
                .getDeclaredConstructor(String[].class);
        parser.setAccessible(true);
        Object options = MethodHandles.lookup().unreflectConstructor(parser).invoke(arguments.toArray(String[]::new));
        return new KafkaOptions(
                (Properties) get(options, "producerProps"), (Map<?, ?>) get(options, "readerProps"), (Boolean)
                        get(options, "sync"));
    }

    String topic() {
        return (String) ofReader.get("topic");
    }

    private static Object get(Object options, String name) throws Throwable {
        Method getter = options.getClass().getDeclaredMethod(name);
        getter.setAccessible(true);
        return MethodHandles.lookup().unreflect(getter).invoke(options);
    }
}
