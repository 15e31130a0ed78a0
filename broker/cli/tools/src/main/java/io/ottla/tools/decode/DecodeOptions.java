package io.ottla.tools.decode;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.KnownOptions;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.ClientSettings;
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
    private static final Option<String> FORMATTER = Option.text("--formatter", "CLASS", "");

    static DecodeOptions of(List<String> arguments) {
        List<Option<?>> known = new ArrayList<>(AddedOptions.FOR_DECODING);
        known.add(FORMATTER);
        Arguments own = KnownOptions.parse(known, arguments);
        if (own.has(FORMATTER)) {
            throw new WrongUseException("--decode is a formatter itself; leave out --formatter");
        }
        List<String> ofKafka = new ArrayList<>(List.of("--formatter", JsonLines.class.getName()));
        ofKafka.addAll(own.unmatched());
        return new DecodeOptions(own.value(ClientSettings.REGISTRY), ofKafka);
    }
}
