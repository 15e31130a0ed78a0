package io.ottla.broker.cli.mirror;

import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.Fork;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tells what a reversal keeps of each partition, and what it sets aside. */
final class ForkReport {
    private static final int LINES_MAX = 50;

    private final Map<TopicPartition, Fork> forks = new TreeMap<>();

    void add(String topic, List<Fork> ofPartitions) {
        for (int partition = 0; partition < ofPartitions.size(); partition++) {
            forks.put(new TopicPartition(topic, partition), ofPartitions.get(partition));
        }
    }

    List<String> lines() {
        List<TopicPartition> cut =
                forks.keySet().stream().filter(name -> forks.get(name).cuts()).toList();
        long own = forks.values().stream().mapToLong(Fork::ownOffsets).sum();
        List<String> lines = new ArrayList<>();
        lines.add("The reversal covers " + Words.some(forks.size(), "partition") + ". The source lacks "
                + (own == 0 ? "none" : Long.toString(own)) + " of their records.");
        cut.stream().limit(LINES_MAX).forEach(name -> lines.add("  " + name + ": " + describe(forks.get(name))));
        if (cut.size() > LINES_MAX) {
            lines.add("  and " + (cut.size() - LINES_MAX) + " more; --json lists all.");
        }
        return lines;
    }

    private static String describe(Fork fork) {
        String own = "the source lacks its last " + Words.some(fork.ownOffsets(), "record");
        if (!fork.isCopiedAnew()) {
            return own + ", from offset " + fork.offset() + " on";
        }
        // The files have the shared records too. Produced again, they would replace newer values of their keys.
        String shared =
                fork.offset() > 0 ? ". The records before offset " + fork.offset() + " had reached the source" : "";
        return (fork.ownOffsets() > 0 ? own + "; " : "") + "its whole log is set aside, and copied anew" + shared;
    }

    Optional<String> advice() {
        return forks.values().stream().anyMatch(Fork::cuts)
                ? Optional.of(
                        "Each replica keeps these records in files until you delete them. On its node, 'ottla salvage"
                                + " LOG_DIRECTORY' lists them.")
                : Optional.empty();
    }

    JsonObject addTo(JsonObject json) {
        return json.put(
                "forks",
                forks.entrySet(),
                each -> new JsonObject()
                        .put("topic", each.getKey().topic())
                        .put("partition", each.getKey().partition())
                        .put("offset", each.getValue().offset())
                        .put("ownOffsets", each.getValue().ownOffsets())
                        .put("copiedAnew", each.getValue().isCopiedAnew()));
    }
}
