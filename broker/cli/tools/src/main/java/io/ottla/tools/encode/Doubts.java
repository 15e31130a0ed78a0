package io.ottla.tools.encode;

import io.ottla.broker.text.option.Arguments;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Stops a command before a record that may be stored wrongly. With {@code --force}, each kind of doubt is one warning. */
public final class Doubts {
    private final boolean isForced;
    private final Consumer<String> warnings;
    private final Set<Object> told = new HashSet<>();

    public Doubts(Arguments options, Consumer<String> warnings) {
        this.isForced = options.has(AddedOptions.FORCE);
        this.warnings = warnings;
    }

    /** @throws FailedException without {@code --force} */
    public void raise(String problem) {
        raise(problem, () -> problem);
    }

    /** For a problem whose text differs from record to record. */
    public void raise(Object kind, Supplier<String> problem) {
        if (!isForced) {
            throw new FailedException(problem.get().replaceFirst("\\.$", "") + ". --force writes it all the same");
        }
        if (told.add(kind)) {
            warnings.accept(problem.get());
        }
    }
}
