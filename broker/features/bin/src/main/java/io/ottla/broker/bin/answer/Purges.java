package io.ottla.broker.bin.answer;

import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.shelf.Bin;
import io.ottla.broker.data.logs.LogStarts;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Purges the records in the bin, and those that open logs could still give to it. A log may have put that off during a
 * compaction. After a crash, a follower may also begin earlier, and delete the same records once more.
 */
public record Purges(Bin bin, PartitionService service) {

    /**
     * See {@link Bin#purge}. Completes when the starts of the open logs are stored, since a recovery gives the bin
     * nothing before them. They come last, because the purge may be what makes room for them.
     *
     * @param purged gets the number of partitions that had records in the bin
     */
    CompletableFuture<Void> run(Origin origin, IntFunction<Offsets> chosen, Consumer<Integer> purged) {
        List<TopicPartition> open = openLogsOf(origin);
        return withhold(open, chosen)
                .thenCompose(_ -> bin.purge(origin, chosen))
                .thenAccept(purged)
                .thenCompose(_ -> service.logStarts().store(open))
                .thenAccept(Purges::requireStored);
    }

    private static void requireStored(boolean isStored) {
        if (!isStored) {
            throw new CompletionException(new IOException("the purge is not stored, since a disk refuses to write"));
        }
    }

    private List<TopicPartition> openLogsOf(Origin origin) {
        ClusterView view = service.views().current();
        TopicImage topic = view.image().topics().topic(origin.topic());
        if (origin.kind() != Kind.OLD_RECORDS || topic == null || !topic.id().equals(origin.topicId())) {
            return List.of();
        }
        return topic.partitions().keySet().stream()
                .filter(index -> view.hosts(topic.partition(index)))
                .map(index -> new TopicPartition(topic.name(), index))
                .toList();
    }

    private CompletableFuture<Void> withhold(List<TopicPartition> names, IntFunction<Offsets> chosen) {
        LogStarts starts = service.logStarts();
        CompletableFuture<Void> done = new CompletableFuture<>();
        var query = new PartitionQuery<TopicPartition, Boolean>(
                service.partitions(),
                Function.identity(),
                (partition, name, _) -> withhold(partition, chosen.apply(name.partition()), starts),
                _ -> false);
        query.start(names, _ -> done.complete(null), done::completeExceptionally);
        return done;
    }

    private static boolean withhold(Partition partition, Offsets offsets, LogStarts starts) {
        partition.log().retention().withholdFromBin(offsets.end());
        // The offsets of a truncation must not reach the disk before its files.
        if (!partition.log().cuts().isUnderWay()) {
            starts.note(partition);
        }
        return true;
    }
}
