package io.ottla.broker.cli.backup.save;

/** A fact about partitions that a run tells, though its point is complete. */
enum Remark {
    DIVERGED("Copied anew, since the cluster has other records than the backup, as after an unclean election"),
    COMPACTED("Copied anew, since compaction has removed records"),
    SLOW("Deleted keys may return in a restore, since the copying took longer than half of delete.retention.ms."
            + " Raise it, and run with --full"),
    END_GAP("The leader sends no records for the last offsets, which compaction explains"),
    MISSED("The cluster has deleted records before any run saved them"),
    DELETED("Left out, since the topic was deleted during the run");

    final String text;

    Remark(String text) {
        this.text = text;
    }
}
