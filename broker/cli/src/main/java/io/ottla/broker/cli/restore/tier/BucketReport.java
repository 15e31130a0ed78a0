package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.restore.Listener;
import io.ottla.broker.cli.restore.Source;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Words;
import java.util.List;
import java.util.Map;

/**
 * Tells the user how a restore from the bucket goes, with a line for each topic and each group.
 *
 * @param chosen the topics by name
 */
record BucketReport(Job job, Map<String, StoredTopic> chosen) implements Listener {
    @Override
    public void topicCreated(Topics.NewTopic topic) {
        job.say("Created " + topic.name() + " with " + Words.some(topic.partitions(), "partition") + " and "
                + Words.some(topic.replicas(), "replica") + "."
                + (chosen.get(topic.name()).isTiered()
                        ? ""
                        : " It is EMPTY: it was not tiered, so the bucket has neither its records nor its offsets."));
    }

    @Override
    public void groupRestored(Source.Group group, TargetWriter.Stored stored) {
        int kept = group.positions().size() - stored.written().size();
        job.say("Group " + group.id() + ": restored "
                + Words.some(stored.written().size(), "offset")
                + (kept == 0 ? "" : ", and kept " + kept + " that it has in this cluster"));
        for (Source.Position position : group.positions()) {
            GroupOffsets.Offset saved = position.saved();
            if (saved.next() > position.endOffset() && stored.own().get(saved.partition()) == position.endOffset()) {
                job.say("  In " + saved.partition() + ", it was at offset " + saved.next()
                        + ", among lost records. It goes on at " + position.endOffset() + ".");
            }
        }
    }

    /** Names the segments that a real run would miss. */
    void tellDryRun() {
        chosen.values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .forEach(
                        stored -> stored.problemsFrom(stored.notedStartOffset()).forEach(job::problem));
        job.say("Would restore " + Words.some(chosen.size(), "topic") + ". Nothing was changed.");
    }

    void tellResult(List<StoredTopic> restored) {
        long untiered = restored.stream().filter(topic -> !topic.isTiered()).count();
        job.say("Restored " + Words.some(restored.size(), "topic")
                + (untiered == 0 ? "." : ", " + untiered + " of them with settings only."));
        if (!restored.isEmpty()) {
            job.say(
                    "Not restored: records that were not uploaded, users, ACLs, quotas, and the settings of brokers and groups."
                            + " The last transactions may be in only some of their partitions.");
        }
    }
}
