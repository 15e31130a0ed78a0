package io.ottla.demo.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A broker that runs only during the demo, on a free port and with a temporary folder. A {@link BrokerKeeper} owns both. */
public final class OwnBroker implements AutoCloseable {
    private static final Pattern READY = Pattern.compile("Ottla \\S+ ready at (\\S+?),? .*");

    private final Process keeper;
    private final String bootstrap;

    private OwnBroker(Process keeper, String bootstrap) {
        this.keeper = keeper;
        this.bootstrap = bootstrap;
    }

    /** Starts Ottla by its launcher, and waits until it is ready. */
    public static OwnBroker start(Path launcher) throws IOException {
        Process keeper = JavaProcess.start(BrokerKeeper.class, List.of(launcher.toString()));
        try {
            return new OwnBroker(keeper, awaitReady(keeper.inputReader(StandardCharsets.UTF_8)));
        } catch (IOException | RuntimeException e) {
            stop(keeper);
            throw e;
        }
    }

    private static String awaitReady(BufferedReader lines) throws IOException {
        StringJoiner output = new StringJoiner(System.lineSeparator());
        String line = lines.readLine();
        while (line != null) {
            Matcher ready = READY.matcher(line);
            if (ready.matches()) {
                Thread.ofVirtual().name("broker-output").start(() -> drain(lines));
                return ready.group(1);
            }
            output.add(line);
            line = lines.readLine();
        }
        throw new IOException("the broker did not start: " + output);
    }

    /** Reads the rest of the broker's output, because a full pipe would block the broker. */
    private static void drain(BufferedReader lines) {
        try {
            lines.transferTo(Writer.nullWriter());
        } catch (IOException e) {
            // The broker has ended, so there is no more output.
            return;
        }
    }

    public String bootstrap() {
        return bootstrap;
    }

    /** Ends the broker, and waits until its folder is deleted. A second call does nothing. */
    @Override
    public void close() {
        stop(keeper);
    }

    private static void stop(Process keeper) {
        try {
            // Cuts the lifeline, as the end of the demo would.
            keeper.getOutputStream().close();
            keeper.waitFor();
        } catch (IOException e) {
            keeper.destroy();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
