package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.guard.Guard;
import io.ottla.broker.cli.manage.Outcome;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.KafkaOptions;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.time.DateTimeException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks a command line of Kafka's tools by the rules of the short forms, as in {@code __guard topics --delete --topic
 * orders}. The tool runs only after the exit code 0. It is no command for users.
 */
final class GuardProgram extends ClientCommand {
    private static final Option<String> COMMAND =
            Option.argument("COMMAND", String.class, "").required();

    private KafkaOptions options = KafkaOptions.of(List.of());

    GuardProgram(PrintStream out, PrintStream err) {
        // The standard output is the tool's alone.
        super(err, err);
    }

    @Override
    Usage usage(String name) {
        return client().with(COMMAND);
    }

    /** Passes only the options of the connection to the frame, since the others follow the rules of Kafka's parser. */
    @Override
    int run(String... args) {
        options = KafkaOptions.of(Stream.of(args).skip(2).toList());
        Stream<String> connection = Stream.of("bootstrap-server", "command-config")
                .flatMap(name -> options.value(name).map(value -> "--" + name + "=" + value).stream());
        return super.run(Stream.concat(Stream.of(args).limit(2), connection).toArray(String[]::new));
    }

    /** The tool's process has applied any profile. */
    @Override
    Arguments completed(Arguments parsed) {
        return parsed;
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        Outcome outcome = new Outcome(options.has("force"), false);
        try {
            Guard.of(parsed.get(COMMAND)).check(options, () -> connectToBrokers(parsed), outcome);
        } catch (SettingsException unusable) {
            // The tool may still get in, such as by a login module of the user.
            outcome.harm("the change is unchecked: " + unusable.getMessage());
        } catch (IllegalArgumentException | DateTimeException wrong) {
            outcome.problem("an option has a wrong value: " + wrong.getMessage());
        }
        outcome.notes().forEach(note -> say("Note: " + note));
        outcome.problems().forEach(this::complain);
        return outcome.isSuccess() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static CommandClient connectToBrokers(Arguments parsed) {
        if (!parsed.has(SERVERS)) {
            throw new SettingsException("the check needs " + SERVERS);
        }
        return connect(parsed);
    }
}
