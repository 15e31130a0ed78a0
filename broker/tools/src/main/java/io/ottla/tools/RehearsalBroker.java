package io.ottla.tools;

import java.io.OutputStream;

/**
 * The broker that {@link ToolRehearsal} talks to. The JVM stores the classes of the rehearsal's process in an archive,
 * with which the tools start faster. The broker runs in another process, because the tools do not need its classes.
 */
final class RehearsalBroker {
    /** Begins the line that names the broker's address. */
    static final String READY = "rehearsal broker: ";

    private RehearsalBroker() {}

    /** Runs a broker until the standard input ends. The input also ends when the rehearsal is killed. */
    public static void main(String[] args) throws Exception {
        try (AutoCloseable broker = (AutoCloseable)
                Class.forName("io.ottla.broker.Ottla").getMethod("start").invoke(null)) {
            System.out.println(
                    READY + broker.getClass().getMethod("bootstrapServers").invoke(broker));
            System.in.transferTo(OutputStream.nullOutputStream());
        }
        System.exit(0);
    }
}
