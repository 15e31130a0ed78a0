package io.ottla.broker.cli.guard;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.manage.Outcome;
import io.ottla.broker.text.option.KafkaOptions;
import java.io.IOException;

/** Puts the harms of one command line into an outcome. It asks the cluster only if the options can do harm. */
public interface Guard {
    /** Connects to the cluster that the command line names. */
    interface Cluster {
        CommandClient connect();
    }

    /** @throws IllegalArgumentException for a value that the tool would refuse too */
    void check(KafkaOptions options, Cluster cluster, Outcome outcome) throws IOException, InterruptedException;

    static Guard of(String command) {
        return switch (command) {
            case "topics" -> new TopicGuard();
            case "groups" -> new GroupGuard();
            case "configs" -> new ConfigGuard();
            default -> throw new IllegalArgumentException("the command " + command + " has no guard");
        };
    }
}
