package io.ottla.tools.decode;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.MessageFormatter;

/**
 * Kafka's console consumer, in two steps. Between them, its settings can be had as it has merged them. They are not
 * public, but a second reading would fail on a pipe, and might differ from the tool's.
 */
final class KafkaTool {
    private static final String PACKAGE = "org.apache.kafka.tools.consumer.";

    private final Object options;

    private KafkaTool(Object options) {
        this.options = options;
    }

    /** Ends the process if an argument is wrong. */
    static KafkaTool parse(List<String> arguments) throws Throwable {
        return new KafkaTool(MethodHandles.publicLookup()
                .unreflectConstructor(
                        Class.forName(PACKAGE + "ConsoleConsumerOptions").getConstructor(String[].class))
                .invoke(arguments.toArray(String[]::new)));
    }

    Properties consumerSettings() throws ReflectiveOperationException {
        return (Properties) get("consumerProps");
    }

    MessageFormatter formatter() throws ReflectiveOperationException {
        return (MessageFormatter) get("formatter");
    }

    void run() throws Throwable {
        MethodHandles.publicLookup()
                .unreflect(Class.forName(PACKAGE + "ConsoleConsumer").getMethod("run", options.getClass()))
                .invoke(options);
    }

    private Object get(String name) throws ReflectiveOperationException {
        Method getter = options.getClass().getDeclaredMethod(name);
        getter.setAccessible(true);
        return getter.invoke(options);
    }
}
