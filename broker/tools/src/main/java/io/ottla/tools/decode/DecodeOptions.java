package io.ottla.tools.decode;

import io.ottla.option.Option;
import io.ottla.option.Usage;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.WrongUseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of {@code ottla consume --decode}.
 *
 * @param registry the value of {@code --schema-registry}
 * @param ofKafka the arguments for Kafka's tool, which name the formatter
 */
record DecodeOptions(Optional<String> registry, List<String> ofKafka) {
    private static final String REGISTRY = "--schema-registry";

    static DecodeOptions of(List<String> arguments) {
        Options own = new Options(
                new Usage().with(AddedOptions.DECODE).with(Option.text("--formatter", "CLASS", "")), arguments);
        if (own.has("--formatter")) {
            throw new WrongUseException("--decode is a formatter itself; leave out --formatter");
        }
        List<String> ofKafka = new ArrayList<>(List.of("--formatter", JsonLines.class.getName()));
        ofKafka.addAll(own.others());
        return new DecodeOptions(own.value(REGISTRY), ofKafka);
    }
}
