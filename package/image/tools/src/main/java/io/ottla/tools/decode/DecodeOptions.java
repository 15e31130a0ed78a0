package io.ottla.tools.decode;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The arguments of {@code ottla consume --decode}.
 *
 * @param registry the value of {@code --schema-registry}
 * @param ofKafka the arguments for Kafka's tool, which name the formatter
 */
record DecodeOptions(Optional<String> registry, List<String> ofKafka) {
    private static final String REGISTRY = "--schema-registry";

    /** Their values are names, which may look like options. */
    private static final Set<String> TAKE_NAME = Set.of("--topic", "--group");

    static DecodeOptions of(List<String> arguments) {
        String registry = null;
        List<String> ofKafka = new ArrayList<>(List.of("--formatter", JsonLines.class.getName()));
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            String[] parts = argument.split("=", 2);
            if (parts[0].equals(REGISTRY)) {
                registry = parts.length == 2 ? parts[1] : rest.hasNext() ? rest.next() : "";
            } else if (parts[0].equals("--formatter")) {
                throw new WrongUseException("--decode is a formatter itself; leave out --formatter");
            } else if (TAKE_NAME.contains(argument) && rest.hasNext()) {
                ofKafka.addAll(List.of(argument, rest.next()));
            } else if (!argument.equals("--decode")) {
                ofKafka.add(argument);
            }
        }
        return new DecodeOptions(Optional.ofNullable(registry), ofKafka);
    }
}
