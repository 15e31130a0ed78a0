package io.ottla.demo.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A broker or a cluster that runs only during the demo, on free ports and with a temporary folder. A {@link
 * BrokerKeeper} owns the processes and the folder.
 */
public final class OwnBroker implements AutoCloseable {
    private static final Pattern BROKER_READY = Pattern.compile("Ottla \\S+ ready at (\\S+?),? .*");
    private static final Pattern CLUSTER_READY = Pattern.compile("\\{\"bootstrapServer\":\"([^\"]+)\".*");
    private static final Pattern NODE = Pattern.compile("\\{\"id\":(\\d+),[^}]*\"process\":(\\d+)");

    private final Process keeper;
    private final Path folder;
    private final MatchResult readyLine;

    private OwnBroker(Process keeper, Path folder, MatchResult readyLine) {
        this.keeper = keeper;
        this.folder = folder;
        this.readyLine = readyLine;
    }

    /** Starts Ottla by its launcher, and waits until it is ready. */
    public static OwnBroker start(Path launcher) throws IOException {
        return start(launcher, BrokerKeeper.BROKER, BROKER_READY);
    }

    private static OwnBroker start(Path launcher, String kind, Pattern ready) throws IOException {
        Process keeper = JavaProcess.start(BrokerKeeper.class, List.of(launcher.toString(), kind));
        try {
            return awaitReady(keeper, ready);
        } catch (IOException | RuntimeException e) {
            stop(keeper);
            throw e;
        }
    }

    /** Starts three nodes, each in a process of its own, and waits until they are ready. */
    public static OwnBroker startCluster(Path launcher) throws IOException {
        return start(launcher, BrokerKeeper.CLUSTER, CLUSTER_READY);
    }

    private static OwnBroker awaitReady(Process keeper, Pattern ready) throws IOException {
        BufferedReader lines = keeper.inputReader(StandardCharsets.UTF_8);
        StringJoiner output = new StringJoiner(System.lineSeparator());
        Path folder = null;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Matcher readyLine = ready.matcher(line);
            if (readyLine.matches()) {
                Thread.ofVirtual().name("broker-output").start(() -> drain(lines));
                return new OwnBroker(keeper, folder, readyLine.toMatchResult());
            } else if (line.startsWith(BrokerKeeper.FOLDER_LINE)) {
                folder = Path.of(line.substring(BrokerKeeper.FOLDER_LINE.length()));
            } else {
                output.add(line);
            }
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
        return readyLine.group(1);
    }

    /** A folder for further files, which are then removed even if the demo is killed. */
    public Path folder() {
        return folder;
    }

    /** The process of a cluster's node. */
    public ProcessHandle node(int nodeId) throws IOException {
        return NODE.matcher(readyLine.group())
                .results()
                .filter(node -> Integer.parseInt(node.group(1)) == nodeId)
                .findAny()
                .flatMap(node -> ProcessHandle.of(Long.parseLong(node.group(2))))
                .orElseThrow(() -> new IOException("node " + nodeId + " does not run"));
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
