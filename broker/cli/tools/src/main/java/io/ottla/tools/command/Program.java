package io.ottla.tools.command;

import io.ottla.broker.text.option.WrongUseException;
import io.ottla.registry.format.Format;
import java.util.List;
import java.util.ServiceLoader;
import org.apache.kafka.common.KafkaException;

/** The frame of a main class. */
public final class Program {
    private static final int FAILED = 1;
    private static final int WRONG_USE = 2;
    private static final String LOG_LEVEL = "org.slf4j.simpleLogger.log.org.apache.kafka";

    /** The work of a command. Kafka's tools may throw anything. */
    public interface Work {
        void run() throws Throwable;
    }

    private Program() {}

    /** Ends the process with one line and an exit code, if the work fails for a cause that the user can mend. */
    public static void run(Work work) throws Throwable {
        try {
            work.run();
        } catch (WrongUseException wrong) {
            exit(WRONG_USE, wrong.getMessage());
        } catch (FailedException | KafkaException failure) {
            exit(FAILED, Failures.describe(failure));
        }
    }

    /** Like {@link #run}, but a setting that Kafka's client refuses ends the process as a wrong use. */
    public static void runOwn(Work work) throws Throwable {
        run(() -> {
            try {
                work.run();
            } catch (KafkaException failure) {
                throw Failures.isOfSettings(failure) ? new WrongUseException(Failures.describe(failure)) : failure;
            }
        });
    }

    /**
     * Turns off the log of Kafka's client, which repeats each failure with a stack trace. Call this before any class of
     * the client is used.
     *
     * @param logsConnections true to keep the warnings about brokers that cannot be reached
     */
    public static void silenceClient(boolean logsConnections) {
        System.getProperties().putIfAbsent(LOG_LEVEL, "off");
        if (logsConnections) {
            System.getProperties().putIfAbsent(LOG_LEVEL + ".clients.NetworkClient", "warn");
        }
    }

    /** The formats that the launcher has put on the class path. */
    public static List<Format> formats() {
        return ServiceLoader.load(Format.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    public static void say(String message) {
        System.err.println("ottla: " + printable(message));
    }

    /** A line may quote a record or a registry, whose control characters must not reach the terminal. */
    public static String printable(String line) {
        return line.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }

    private static void exit(int code, String message) {
        say(message);
        System.exit(code);
    }
}
