package io.ottla.tools;

import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.ClientSettings;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the mistakes in a tool's arguments that the tool itself would report without naming them. */
record ToolArguments(List<String> words) {
    private static final Pattern WITH_PORT = Pattern.compile(".+:0*(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    /** The value of such an option may look like an option. */
    private static final Pattern TAKES_NAME = Pattern.compile("--(topic|group|entity-name|.*-id)");

    /** Kafka's tools also take the beginning of an option's name. */
    List<String> servers() {
        return valueOf("--boot").map(servers -> List.of(servers.split(","))).orElse(List.of());
    }

    /** The settings of an admin tool's client. Empty if they are not sure, or are in a pipe that the tool must read. */
    Optional<Map<String, Object>> clientSettings() {
        Optional<String> file = valueOf("--com");
        if (servers().isEmpty()
                || has("--help|--version|-com.*|--command-p.*")
                || !file.map(name -> new File(name).isFile()).orElse(true)) {
            return Optional.empty();
        }
        try {
            Map<String, Object> settings = file.map(ClientSettings::read).orElseGet(HashMap::new);
            settings.put("bootstrap.servers", String.join(",", servers()));
            return Optional.of(settings);
        } catch (WrongUseException toldByTheTool) {
            return Optional.empty();
        }
    }

    private Optional<String> valueOf(String beginning) {
        for (int index = 0; index < words.size(); index++) {
            String[] parts = words.get(index).split("=", 2);
            if (parts[0].startsWith(beginning) && isOption(index) && (parts.length == 2 || index + 1 < words.size())) {
                return Optional.of(parts.length == 2 ? parts[1] : words.get(index + 1));
            }
        }
        return Optional.empty();
    }

    /** Tells if an option matches this regular expression. */
    boolean has(String option) {
        return IntStream.range(0, words.size())
                .anyMatch(index -> words.get(index).matches(option) && isOption(index));
    }

    private boolean isOption(int index) {
        return index == 0 || !TAKES_NAME.matcher(words.get(index - 1)).matches();
    }

    /** @param isOfKafka false for Ottla's own programs, which may have {@code --json} */
    Optional<String> mistake(boolean isOfKafka) {
        int json = words.indexOf("--json");
        if (isOfKafka && json >= 0 && isOption(json)) {
            return Optional.of("this command is one of Kafka's tools, which have no --json; leave that option out");
        }
        return servers().stream()
                .map(String::strip)
                .filter(server -> !server.isEmpty() && !hasPort(server))
                .findFirst()
                .map(server -> "'" + server + "' is not HOST:PORT with a port from 0 to " + PORT_MAX
                        + ", such as localhost:9092");
    }

    private static boolean hasPort(String server) {
        Matcher address = WITH_PORT.matcher(server);
        return address.matches() && Integer.parseInt(address.group(1)) <= PORT_MAX;
    }
}
