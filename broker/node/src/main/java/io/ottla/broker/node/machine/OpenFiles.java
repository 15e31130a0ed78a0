package io.ottla.broker.node.machine;

import io.ottla.broker.net.FileLimit;
import io.ottla.broker.net.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.OptionalInt;

/**
 * Limits the open segment files and the connections, since the process may open only a certain number of files.
 *
 * <p>If too few segment files may stay open, most writes must open a file first. Opening a file costs several times as
 * much as a write. Connections must leave enough files for segments. If no file is free, the broker cannot send
 * records.
 */
final class OpenFiles {
    /** The number of segment files if the process's limit on open files is not known. It is half of the usual limit. */
    private static final int FEW = 512;

    private static final int MANY = 65_536;

    /**
     * The files of the JVM, of the controller, of connections to other nodes, and of the reserve for their connections.
     * An eighth of a low limit is too little for them, so the segments give way.
     */
    private static final int OTHERS_MIN = 192;

    private OpenFiles() {}

    /** The number of segment files that may stay open. */
    static int forSegments() {
        try {
            return forSegments(Files.readAllLines(FileLimit.LIMITS));
        } catch (IOException otherSystem) {
            return FEW;
        }
    }

    static int forSegments(List<String> limits) {
        OptionalInt limit = FileLimit.in(limits);
        if (limit.isEmpty()) {
            return FEW;
        }
        int files = limit.getAsInt();
        int left = files - forConnections(limits) - OTHERS_MIN;
        return Math.clamp(left, Math.ceilDiv(shareOfSegments(files), 2), shareOfSegments(files));
    }

    private static int shareOfSegments(int limit) {
        return Math.clamp(limit * 5L / 8, 1, MANY);
    }

    /**
     * Lowers {@code max.connections} to what the limit on open files allows. If this limit is not known, the settings
     * stay as they are.
     */
    static ServerSettings limitConnections(ServerSettings wanted) {
        return new ServerSettings(
                wanted.ioThreads(),
                wanted.sockets(),
                limitConnections(wanted.connections()),
                wanted.requests(),
                wanted.ioThreadsMin());
    }

    /** Lowers {@code max.connections} in settings that have changed while the broker runs. */
    static ServerSettings.Connections limitConnections(ServerSettings.Connections wanted) {
        try {
            return limitConnections(wanted, Files.readAllLines(FileLimit.LIMITS));
        } catch (IOException otherSystem) {
            return wanted;
        }
    }

    static ServerSettings.Connections limitConnections(ServerSettings.Connections wanted, List<String> limits) {
        return new ServerSettings.Connections(
                Math.min(wanted.max(), forConnections(limits)),
                wanted.maxPerIp(),
                wanted.maxPerIpOverrides(),
                wanted.maxCreationRate(),
                wanted.maxIdleMs(),
                wanted.ofListeners());
    }

    /** The number of files for connections. An eighth of all files is kept for the JVM and other files. */
    private static int forConnections(List<String> limits) {
        OptionalInt limit = FileLimit.in(limits);
        return limit.isEmpty()
                ? Integer.MAX_VALUE
                : Math.max(1, limit.getAsInt() - limit.getAsInt() / 8 - shareOfSegments(limit.getAsInt()));
    }
}
