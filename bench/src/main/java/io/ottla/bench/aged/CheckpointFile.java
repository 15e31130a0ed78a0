package io.ottla.bench.aged;

import io.ottla.storage.dirs.OffsetCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** A checkpoint of a data folder. After a version and a count, it has a line with the offset of each partition. */
public record CheckpointFile(Path dataFolder, OffsetCheckpoint kind) {
    public Map<TopicPartition, Long> read() throws IOException {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        if (Files.exists(path())) {
            Files.readAllLines(path()).stream()
                    .skip(2)
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> offsets.put(
                            new TopicPartition(words[0], Integer.parseInt(words[1])), Long.parseLong(words[2])));
        }
        return offsets;
    }

    /** Leaves out the partitions that have no replica in this folder. */
    public void enter(Map<TopicPartition, Long> changed) throws IOException {
        Map<TopicPartition, Long> offsets = read();
        offsets.putAll(changed);
        offsets.keySet().removeIf(partition -> !Files.exists(dataFolder.resolve(partition.toString())));
        List<String> lines = new ArrayList<>(List.of("0", Integer.toString(offsets.size())));
        offsets.forEach(
                (partition, offset) -> lines.add(partition.topic() + " " + partition.partition() + " " + offset));
        Files.write(path(), lines);
    }

    private Path path() {
        return dataFolder.resolve(kind.fileName());
    }
}
