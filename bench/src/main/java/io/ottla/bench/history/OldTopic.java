package io.ottla.bench.history;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.proc.PageCache;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.TopicPartition;

/** A topic with old records, as it lies in the data folders of the nodes 1, 2 and 3. */
public record OldTopic(BrokerClient.Topic topic, List<Path> dataFolders) {
    /** The node that leads a partition after so many {@link Move}s. */
    static int nodeOf(TopicPartition partition, int moves) {
        return (partition.partition() + moves) % ThreeNodes.IDS.size() + 1;
    }

    String name() {
        return topic.name();
    }

    List<TopicPartition> partitions() {
        return IntStream.range(0, topic.partitions())
                .mapToObj(index -> new TopicPartition(name(), index))
                .toList();
    }

    /** The folders of a node's replicas, and of those that wait for their deletion. */
    List<Path> folders(int id) throws IOException {
        return list(dataFolders.get(id - 1), name() + "-*");
    }

    /** The {@code .log} files of a replica, oldest first; none if the node has no such replica. */
    List<Path> segments(int id, TopicPartition partition) throws IOException {
        Path folder = dataFolders.get(id - 1).resolve(partition.toString());
        return Files.exists(folder) ? list(folder, "*.log") : List.of();
    }

    private static List<Path> list(Path folder, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
            return StreamSupport.stream(files.spliterator(), false).sorted().toList();
        }
    }

    /** The size of one replica of each partition, on the node that the function names. */
    long bytesOn(ToIntFunction<TopicPartition> node) throws IOException {
        long bytes = 0;
        for (TopicPartition partition : partitions()) {
            for (Path segment : segments(node.applyAsInt(partition), partition)) {
                bytes += Files.size(segment);
            }
        }
        return bytes;
    }

    /** The size of the replicas on their first leaders. */
    long bytes() throws IOException {
        return bytesOn(partition -> nodeOf(partition, 0));
    }

    int folderCount() throws IOException {
        int count = 0;
        for (int id : ThreeNodes.IDS) {
            count += folders(id).size();
        }
        return count;
    }

    void evict() throws IOException, InterruptedException {
        for (int id : ThreeNodes.IDS) {
            for (TopicPartition partition : partitions()) {
                PageCache.evictFiles(segments(id, partition));
            }
        }
    }

    void checkWhole(long foundBytes, long expectedBytes) {
        if (foundBytes != expectedBytes || foundBytes == 0) {
            throw new IllegalStateException(
                    "%d of %d bytes of %s have arrived".formatted(foundBytes, expectedBytes, name()));
        }
    }
}
