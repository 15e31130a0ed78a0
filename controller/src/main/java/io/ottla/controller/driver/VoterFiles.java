package io.ottla.controller.driver;

import io.ottla.controller.raft.ElectionState;
import io.ottla.controller.raft.Forgotten;
import io.ottla.controller.raft.RaftCore;
import io.ottla.controller.raft.RaftInput;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps over a restart what {@link RaftCore} knows besides its log. Owned by the controller's thread. */
final class VoterFiles {
    private static final Logger LOG = LoggerFactory.getLogger(VoterFiles.class);

    private final Disk disk;
    private final MetadataFolder folder;
    private final MetadataLog log;
    private final boolean hasDecisions;
    private boolean isCatchingUp;
    private long storedHighWatermark;

    /** @param hasDecisions whether the log has metadata. A leader writes that only after the first record is committed */
    VoterFiles(Disk disk, MetadataFolder folder, MetadataLog log, boolean hasDecisions) {
        this.hasDecisions = hasDecisions;
        this.disk = disk;
        this.folder = folder;
        this.log = log;
    }

    Path logFolder() {
        return folder.log();
    }

    /**
     * Reads the files for the start.
     *
     * <p>Only a voter insists on all its committed records, since only its log can be elected. Another node gives up
     * those that the quorum has lost. It still refuses a log that has nothing in common with its own.
     */
    RaftInput.Start read(boolean isVoter, long nowMs) throws IOException {
        Optional<Forgotten> forgotten = new CatchingUpFile(disk, folder).read();
        isCatchingUp = forgotten.isPresent();
        storedHighWatermark =
                CommittedOffsetFile.read(disk, folder.highWatermark()).orElse(0);
        long committedOffset = Math.max(isVoter ? storedHighWatermark : 0, hasDecisions ? 1 : 0);
        return new RaftInput.Start(Math.min(committedOffset, log.nextOffset()), forgotten, nowMs);
    }

    void write(ElectionState election, QuorumHistory.State quorum) throws IOException {
        new QuorumStateFile(disk, folder.quorumState()).write(election, quorum.voters(), quorum.kraftVersion());
    }

    /** Stores how far the core has come. Called after each step. */
    void follow(RaftCore core) throws IOException {
        if (isCatchingUp && !core.mayHaveForgotten()) {
            new CatchingUpFile(disk, folder).delete();
            isCatchingUp = false;
            LOG.info(
                    "Controller {} has caught up with the metadata quorum, at offset {}",
                    core.self().id(),
                    log.nextOffset());
        }
        boolean isOneOfSeveral = core.voters().size() > 1 && core.voters().isVoter(core.self());
        if (isOneOfSeveral && core.committedOffset() != storedHighWatermark) {
            storedHighWatermark = core.committedOffset();
            log.storeHighWatermark(storedHighWatermark);
        }
    }
}
