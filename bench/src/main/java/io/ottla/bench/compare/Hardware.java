package io.ottla.bench.compare;

import io.ottla.bench.proc.CloudDisks;
import io.ottla.bench.proc.MemoryLimits;
import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.SmallDisk;
import java.io.Closeable;
import java.io.IOException;
import java.util.OptionalLong;

/** The part of the machine that each node of a cluster gets. For use by one thread. */
final class Hardware implements Closeable {
    private static final long SMALL_MEMORY_BYTES = 2L << 30;
    private static final long DISK_BYTES = 12L << 30;

    enum Kind {
        WHOLE_MACHINE,
        /** A cgroup of 2 GB. */
        SMALL_MEMORY,
        /** A disk of its own, which writes 125 MB/s in 3,000 requests. */
        CLOUD_DISK
    }

    private final Kind kind;
    private final MemoryLimits memory = new MemoryLimits();
    private final CloudDisks disks = new CloudDisks();

    Hardware(Kind kind) {
        this.kind = kind;
    }

    /** Call it before the nodes are formatted. */
    void giveTo(ProcessCluster cluster) throws IOException {
        for (int id : cluster.ids()) {
            switch (kind) {
                case WHOLE_MACHINE -> {}
                case SMALL_MEMORY -> {
                    TargetSettings node = cluster.node(id).settings();
                    cluster.configure(id, node.at(new BrokerNetwork(node.host(), memory.add(SMALL_MEMORY_BYTES))));
                }
                case CLOUD_DISK -> {
                    if (!cluster.mountDisk(id, folder -> SmallDisk.mountLarge(folder, DISK_BYTES))) {
                        throw new IOException("this machine does not permit mounting a disk");
                    }
                    disks.add(cluster.disk(id));
                }
            }
        }
    }

    /** The write requests to all nodes' disks so far. Empty unless they have disks of their own. */
    OptionalLong writeRequests() throws IOException {
        return kind == Kind.CLOUD_DISK ? OptionalLong.of(disks.writeRequests()) : OptionalLong.empty();
    }

    /** Call it before the nodes' disks are unmounted. */
    void liftDiskLimits() throws IOException {
        disks.close();
    }

    /** Call it after the nodes have ended. */
    @Override
    public void close() throws IOException {
        memory.close();
    }
}
