package io.ottla.controller;

import io.ottla.controller.configdef.HostAndPort;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.raft.RaftTimeouts;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings of a controller, fixed while it runs.
 *
 * @param nodeId this node
 * @param clusterId from {@code meta.properties}
 * @param directoryId the id of the data folder that holds the metadata log, from its {@code meta.properties}
 * @param metadataLogDir the path of that data folder
 * @param listeners the addresses of this controller, at least one. The quorum uses the first
 * @param voters the static voters ({@code controller.quorum.voters}); empty when the quorum is dynamic
 * @param quorum how the node finds and joins a quorum with other nodes
 * @param noOpIntervalMs how often an idle controller appends a {@code NoOpRecord}; 0 for never
 */
public record ControllerSettings(
        int nodeId,
        String clusterId,
        Uuid directoryId,
        Path metadataLogDir,
        List<ListenerEndpoint> listeners,
        List<Voter> voters,
        Quorum quorum,
        Sessions sessions,
        long noOpIntervalMs,
        Log log,
        Snapshots snapshots,
        Elections elections) {

    public ControllerSettings {
        listeners = List.copyOf(listeners);
        voters = List.copyOf(voters);
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException("a controller needs at least one listener");
        }
    }

    /** An entry of {@code controller.quorum.voters}. */
    public record Voter(int id, String host, int port) {}

    /**
     * The settings by which a node finds the other members of its quorum, and takes part. A quorum of a single node
     * needs none of them.
     *
     * @param bootstrapServers nodes that can tell who leads ({@code controller.quorum.bootstrap.servers}). Their names
     *     are looked up anew for each connection
     * @param joinsAsVoter whether this node makes itself a voter ({@code controller.quorum.auto.join.enable}); only for
     *     nodes with the role of a controller
     * @param timeouts the other settings that begin with {@code controller.quorum}
     */
    public record Quorum(List<HostAndPort> bootstrapServers, boolean joinsAsVoter, RaftTimeouts timeouts) {
        /** Kafka's defaults. */
        public static final Quorum DEFAULTS = new Quorum(List.of(), false, RaftTimeouts.DEFAULTS);

        public Quorum {
            bootstrapServers = List.copyOf(bootstrapServers);
        }
    }

    /**
     * The time that brokers have for their next heartbeat.
     *
     * @param timeoutMs a broker without a heartbeat for longer than this is fenced
     * @param mayBeShort whether a broker that asks for a short session is fenced after three seconds
     */
    public record Sessions(long timeoutMs, boolean mayBeShort) {}

    /**
     * Segment size and retention of the metadata log.
     *
     * @param segmentBytes the log rolls before a segment gets larger than this
     * @param segmentMs the log rolls when a segment gets older than this
     * @param retentionBytes the largest total size of the log and its snapshots; -1 for no limit. The oldest parts are
     *     deleted first
     * @param retentionMs snapshots older than this are deleted, except for the newest; -1 for no limit
     */
    public record Log(int segmentBytes, long segmentMs, long retentionBytes, long retentionMs) {
        /** Kafka's defaults. */
        public static final Log DEFAULTS =
                new Log(1 << 30, 7L * 24 * 60 * 60 * 1000, 100L << 20, 7L * 24 * 60 * 60 * 1000);
    }

    /**
     * The two triggers of a snapshot.
     *
     * @param maxRecordBytes a snapshot is written after this many bytes of new records
     * @param maxIntervalMs a snapshot is written after this time if there are new records; 0 for never
     */
    public record Snapshots(long maxRecordBytes, long maxIntervalMs) {
        /** Kafka's defaults. */
        public static final Snapshots DEFAULTS = new Snapshots(20L << 20, 60 * 60 * 1000);
    }

    /**
     * The intervals at which the active controller elects leaders, even if no broker has changed.
     *
     * @param preferredMs how often it gives partitions back to their preferred leaders; 0 for never
     * @param uncleanMs how often it elects leaders for partitions that have none. The new leader may lack records, so
     *     the topic must allow this
     */
    public record Elections(long preferredMs, long uncleanMs) {
        /** Kafka's defaults. */
        public static final Elections DEFAULTS = new Elections(5 * 60 * 1000, 5 * 60 * 1000);
    }
}
