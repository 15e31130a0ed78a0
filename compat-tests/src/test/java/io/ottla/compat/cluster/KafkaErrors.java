package io.ottla.compat.cluster;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** For tests of mixed clusters: finds errors in the logs of Kafka's nodes. Leaves out the {@link #USUAL} errors. */
final class KafkaErrors {
    /** An entry begins with its date. The lines of an exception follow it. */
    private static final Pattern NEXT_ENTRY = Pattern.compile("\\n(?=\\d{4}-\\d\\d-\\d\\d )");

    private static final Pattern ERROR = Pattern.compile("^\\S+ \\S+ (ERROR|FATAL) ");

    /** Kafka 4.4 logs these errors through no fault of its peers, when nodes are killed under load. */
    private static final List<String> USUAL = List.of(
            // After its election, a controller refuses requests until it has committed its first record.
            "NotControllerException",
            // While the leader changes, a producer's requests overtake each other. The producer sends them again.
            "OutOfOrderSequenceException",
            // The machine is busy.
            "Exceptionally slow controller event",
            "controller event queue overloaded",
            // A partition was added to a topic.
            "to exist, but it was missing. Creating");

    private KafkaErrors() {}

    static List<String> in(List<Target> nodes) throws IOException {
        List<String> errors = new ArrayList<>();
        for (Target node : nodes) {
            if (node.kind() == TargetKind.REFERENCE) {
                NEXT_ENTRY
                        .splitAsStream(Files.readString(node.logFile()))
                        .filter(entry -> ERROR.matcher(entry).find())
                        .filter(entry -> USUAL.stream().noneMatch(entry::contains))
                        .forEach(errors::add);
            }
        }
        return errors;
    }
}
