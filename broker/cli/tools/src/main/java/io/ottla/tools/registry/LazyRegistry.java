package io.ottla.tools.registry;

import io.ottla.registry.parse.Parser;
import io.ottla.tools.command.Program;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A registry that is first asked when a record needs it, so that topics without schemas need none. */
public final class LazyRegistry {

    private final Optional<String> option;
    private final Map<?, ?> settings;
    private final Supplier<Parser> parsers;
    private RegistryClient client;
    private RemoteSchemas schemas;
    private RegistryException absence;
    private Optional<RegistryClient> guessed;

    /** @param settings those of a client of Kafka */
    public LazyRegistry(Optional<String> option, Map<?, ?> settings) {
        this(option, settings, () -> new Parser(Program.formats()));
    }

    public LazyRegistry(Optional<String> option, Map<?, ?> settings, Supplier<Parser> parsers) {
        this.parsers = parsers;
        this.option = option;
        this.settings = settings;
    }

    /** False if the registry's address is only the default. */
    public boolean isNamed() {
        return option.isPresent() || settings.containsKey(RegistrySettings.URL);
    }

    /** @throws RegistryException if no registry responds. It is asked only once */
    public RegistryClient client() {
        if (client == null && absence == null) {
            try {
                client = RegistryClient.connect(option, settings);
            } catch (RegistryException failure) {
                absence = failure;
            }
        }
        if (absence != null) {
            throw absence;
        }
        return client;
    }

    /**
     * Empty if the registry's address is only the default, and no registry responds there at once.
     *
     * @throws RegistryException if a named registry does not respond
     */
    public Optional<RegistryClient> clientIfPresent() {
        if (isNamed() || client != null) {
            return Optional.of(client());
        }
        if (guessed == null) {
            guessed = RegistryClient.guess(settings);
        }
        return guessed;
    }

    /** @throws RegistryException like {@link #client} */
    public RemoteSchemas schemas() {
        if (schemas == null) {
            schemas = new RemoteSchemas(client(), parser());
        }
        return schemas;
    }

    public Parser parser() {
        return parsers.get();
    }
}
