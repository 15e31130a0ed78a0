package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.Release;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.disk.FileDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import kafka.tools.StorageTool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the first metadata snapshot of a new controller with the one that Kafka's formatter writes. All bytes must
 * be the same, except for the times and checksums.
 */
class FirstSnapshotTest {
    private static final String CLUSTER_ID = "mHe2kCF7SS-2sNbl2XVqRA";
    private static final String ADDRESS = "localhost:29093";
    private static final Uuid DIRECTORY = Uuid.parse("JEXY6aqzQY-32P5TStzaFg");
    private static final Uuid OTHER_DIRECTORY = Uuid.parse("MvDxzVmcRsaTz33bUuRU6A");

    /** The position of a batch's length, which counts only the bytes from {@link #LENGTH_END} on. */
    private static final int LENGTH_AT = 8;

    private static final int LENGTH_END = 12;
    private static final int CRC_AT = 17;

    /** The position of a batch's base timestamp. The largest timestamp follows it. */
    private static final int TIMES_AT = 27;

    /** The position of the timestamp in the snapshot's header record. */
    private static final int HEADER_TIME_AT = 73;

    @TempDir
    private Path folder;

    @Test
    void aSnapshotWithVotersIsAsInKafka() throws IOException {
        VoterSet voters =
                new VoterSet(List.of(voter(1, "localhost", DIRECTORY), voter(2, "127.0.0.1", OTHER_DIRECTORY)));
        String given = "1@" + ADDRESS + ":" + DIRECTORY + ",2@127.0.0.1:29093:" + OTHER_DIRECTORY;

        assertSame(Optional.of(voters), "4.4", "--initial-controllers", given);
    }

    @Test
    void aSnapshotWithoutKnownVotersIsAsInKafka() throws IOException {
        assertSame(Optional.of(VoterSet.EMPTY), "4.0", "--no-initial-controllers");
    }

    @Test
    void aSnapshotForStaticVotersIsAsInKafka() throws IOException {
        assertSame(Optional.empty(), "3.3");
    }

    private static Voter voter(int id, String host, Uuid directory) {
        return FirstSnapshot.voter(new ReplicaKey(id, directory), new Voter.Endpoint("CONTROLLER", host, 29093));
    }

    private void assertSame(Optional<VoterSet> voters, String release, String... options) throws IOException {
        Path own = Files.createDirectory(folder.resolve("own"));
        var levels = Release.named(release).orElseThrow().levelsOfNewCluster(FeaturePolicy.CURRENT);
        new FirstSnapshot(voters, levels).write(new FileDisk(), own, 1_000);
        Path reference = folder.resolve("reference");
        formatByKafka(reference, voters.isEmpty(), release, options);

        assertThat(withoutTimes(own)).isEqualTo(withoutTimes(reference));
    }

    private void formatByKafka(Path data, boolean staticVoters, String release, String... options) throws IOException {
        Properties properties = ReferenceServer.properties(data, 29092, 29093);
        if (staticVoters) {
            properties.remove("controller.quorum.bootstrap.servers");
            properties.put("controller.quorum.voters", "1@" + ADDRESS);
        }
        Path file = folder.resolve("server.properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
        List<String> arguments = new ArrayList<>(
                List.of("format", "-t", CLUSTER_ID, "-c", file.toString(), "--release-version", release));
        arguments.addAll(List.of(options));
        int result =
                StorageTool.execute(arguments.toArray(String[]::new), new PrintStream(OutputStream.nullOutputStream()));
        assertThat(result).isZero();
    }

    private static byte[] withoutTimes(Path data) throws IOException {
        Path file = data.resolve("__cluster_metadata-0/00000000000000000000-0000000000.checkpoint");
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        bytes.putLong(HEADER_TIME_AT, 0);
        int batch = 0;
        while (batch < bytes.capacity()) {
            bytes.putInt(batch + CRC_AT, 0);
            bytes.putLong(batch + TIMES_AT, 0).putLong(batch + TIMES_AT + Long.BYTES, 0);
            batch += LENGTH_END + bytes.getInt(batch + LENGTH_AT);
        }
        return bytes.array();
    }
}
