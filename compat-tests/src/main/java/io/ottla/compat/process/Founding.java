package io.ottla.compat.process;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The tools that format the data folders of a new cluster's nodes. */
public enum Founding {
    BY_OTTLA {
        @Override
        List<String> command(ReferenceJvm kafka, List<String> arguments) {
            return OttlaProcess.commandOf(Installation.ottlaHome(), arguments);
        }
    },

    BY_KAFKA {
        @Override
        List<String> command(ReferenceJvm kafka, List<String> arguments) {
            return kafka.tool("kafka.tools.StorageTool", arguments);
        }
    };

    private static final Duration AT_MOST = Duration.ofMinutes(3);

    abstract List<String> command(ReferenceJvm kafka, List<String> arguments);

    public List<String> command(List<String> arguments) {
        return command(ReferenceJvm.QUICK, arguments);
    }

    /** Formats the folders that are set in the file {@code properties}. Passes {@code options} to the tool as well. */
    public void format(Path properties, String clusterId, List<String> options) {
        runFormat(command(formatArguments(properties, clusterId, options)));
    }

    static List<String> formatArguments(Path properties, String clusterId, List<String> options) {
        List<String> arguments =
                new ArrayList<>(List.of("format", "--cluster-id", clusterId, "--config", properties.toString()));
        arguments.addAll(options);
        return arguments;
    }

    static void runFormat(List<String> command) {
        ToolResult result = ToolProcess.run(command, null, AT_MOST);
        if (result.exitCode() != 0) {
            throw new AssertionError("cannot format: " + result);
        }
    }
}
