package io.ottla.broker.tier.restore;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.tier.Lane;
import io.ottla.broker.tier.StoreJob;
import io.ottla.broker.tier.Tiering;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.remote.SavedState;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the jobs that save topics and offsets, while this broker may write to the bucket. */
public record Backup(Tiering tiering, Shard shard, Supplier<ClusterView> views) {

    /** Settings are saved soon, since an outdated retention would delete restored records. */
    private static final long TOPICS_PAUSE_MS = 3_000;

    public void start(Supplier<Set<Uuid>> deletedTopics, CoordinatedOffsets offsets) {
        SavedState saved = new SavedState(tiering.bucket());
        long intervalMs = tiering.settings().intervalMs();
        var topicSaver = new TopicSaver(saved, deletedTopics, tiering::checkPresent);
        var offsetSaver = new OffsetSaver(saved, offsets, tiering::checkPresent);
        var topics = new Job(
                "the topics' settings", Math.min(intervalMs, TOPICS_PAUSE_MS), tiering::isCaretaker, waiting -> {
                    topicSaver.save(TopicSaver.topicsOf(views.get()));
                    return null;
                });
        var groups = new Job("the groups' offsets", intervalMs, tiering::mayWrite, waiting -> {
            offsetSaver.save(views.get(), waiting);
            return null;
        });
        shard.sendEvenIfFull(turn -> List.of(topics, groups).forEach(job -> pause(job, false, turn)));
    }

    private record Job(String subject, long pauseMs, BooleanSupplier isAllowed, StoreJob<Void> work) {}

    private void pause(Job job, boolean hasFailed, ShardTurn turn) {
        turn.timers().at(turn.nowMs() + job.pauseMs(), nowMs -> run(job, hasFailed, turn));
    }

    private void run(Job job, boolean hasFailed, ShardTurn turn) {
        if (!job.isAllowed().getAsBoolean()) {
            pause(job, false, turn);
            return;
        }
        tiering.run(Lane.LIST, shard, job.work(), done -> pause(job, false, turn), failure -> {
            if (hasFailed) {
                String reason = failure instanceof IOException refused ? RefusalReason.of(refused) : failure.toString();
                tiering.warn("Tiered storage cannot save " + job.subject() + ": " + reason);
            }
            pause(job, true, turn);
        });
    }
}
