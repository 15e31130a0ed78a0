package io.ottla.bench.soak.load;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** A workload that reads as a group. At the end of a run, it works until it has caught up. */
interface Follower extends Workload {
    List<Topic> sources();

    /** Asks the cluster for the offsets below which the group is done. */
    Map<TopicPartition, Long> offsets() throws ExecutionException, InterruptedException;

    /** Takes the numbers from an answer, which has null for a partition without an offset. */
    static <T> Map<TopicPartition, Long> numbers(Map<TopicPartition, T> answer, Function<T, Long> number) {
        return answer.entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> number.apply(entry.getValue())));
    }
}
