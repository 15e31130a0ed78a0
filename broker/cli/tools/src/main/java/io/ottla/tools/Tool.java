package io.ottla.tools;

import io.ottla.broker.text.option.KafkaOptions;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.tools.ToolCall.CalledBy;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Program;
import io.ottla.tools.probe.SecurityProbe;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs the program of a {@link ToolCall}: with its profile and its guard, and with plain errors for wrong arguments. */
public final class Tool {
    private static final Map<String, String> OF_SHORT_NAMES = Map.of(
            "org.apache.kafka.tools.consumer.ConsoleConsumer", "io.ottla.tools.shortname.ConsumerTool",
            "org.apache.kafka.tools.ConsoleProducer", "io.ottla.tools.shortname.ProducerTool");

    private static final Pattern OWN_COMMAND = Pattern.compile("io\\.ottla\\.tools\\.(read|write)\\..*");

    private static final String TOPIC_FORMS = """
            Usage: ottla topics create NAME... [-p PARTITIONS] [-r REPLICAS] [KEY=VALUE...]
                   ottla topics alter NAME... [-p PARTITIONS] [--unset KEY] [KEY=VALUE...]
                   ottla topics list
                   ottla topics describe NAME...
                   ottla topics empty NAME...
                   ottla topics delete NAME...
                   ottla topics undelete NAME [KEY=VALUE...]

            Each of these has a help of its own, such as 'ottla topics create --help'.
            """;
    private static final String GROUP_FORMS = """
            Usage: ottla groups list
                   ottla groups describe NAME...
                   ottla groups reset NAME --to PLACE | --offset N | --shift N
                   ottla groups delete NAME...

            Each of these has a help of its own, such as 'ottla groups reset --help'.
            """;
    private static final Map<String, String> SHORT_FORMS = Map.of(
            "org.apache.kafka.tools.TopicCommand", TOPIC_FORMS,
            "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand", GROUP_FORMS);

    /** The exit code of Kafka's tools for a wrong option. */
    private static final int FAILED = 1;

    private static final int WRONG_USE = 2;

    private Tool() {}

    public static void main(String[] args) throws Throwable {
        run(ToolCall.ofLauncher(), List.of(args));
    }

    static void run(ToolCall call, List<String> typed) throws Throwable {
        List<String> words = typed;
        try {
            if (ClusterArguments.asksCluster(call)) {
                words = new ClusterArguments(call, words).resolve(Profiles.ofUser(), Program::say);
            }
            if (ToolGuard.isNeeded(call, words)) {
                words = SettingsCopy.readableByChild(words);
                if (!ToolGuard.allows(call, words)) {
                    System.exit(FAILED);
                }
            }
            if (call.isOfKafka()) {
                words = SettingsCopy.withoutByteOrderMark(words);
            }
        } catch (WrongUseException | FailedException refusal) {
            Program.say(refusal.getMessage());
            System.exit(refusal instanceof WrongUseException ? WRONG_USE : FAILED);
        }
        start(call, words);
    }

    private static void start(ToolCall call, List<String> words) throws Throwable {
        ToolArguments arguments = new ToolArguments(words);
        String chosen = Addition.mainClass(call, arguments);
        Optional<String> mistake = arguments.mistake(!chosen.startsWith("io.ottla."));
        if (mistake.isPresent()) {
            System.err.println("ottla: " + mistake.get());
            System.exit(OWN_COMMAND.matcher(chosen).matches() ? WRONG_USE : FAILED);
        }
        if (call.isOfKafka() && call.calledBy() != CalledBy.LINK) {
            TerminalFilter.install();
        }
        boolean isShort = call.calledBy() == CalledBy.SHORT;
        String main = isShort ? OF_SHORT_NAMES.getOrDefault(chosen, chosen) : chosen;
        boolean isShortAdminTool = isShort && !main.startsWith("io.ottla.");
        if (isShort && SHORT_FORMS.containsKey(main) && arguments.has("--help|-h")) {
            System.out.println(SHORT_FORMS.get(main)
                    + "With options in place of these words, Kafka's tool runs. A harmful change needs --force there too.\n"
                    + "The tool's help follows.\n");
        }
        PlainErrors errors = new PlainErrors(System.err, isShortAdminTool);
        System.setErr(errors);
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> failure.printStackTrace(System.err));
        HttpProbe.start(words, !OWN_COMMAND.matcher(main).matches());
        if (isShortAdminTool) {
            // Our own main classes start the probe themselves, with the settings that their client gets.
            arguments.clientSettings().ifPresent(SecurityProbe::start);
        }
        if (main.equals(OwnTopicKeys.TOOL)) {
            OwnTopicKeys.allow(arguments);
        }
        String[] passed = (isShortAdminTool ? guarded(main, words) : words).toArray(String[]::new);
        ReportedErrors reported = new ReportedErrors(System.out);
        if (isShortAdminTool && arguments.has("--?(reset-offsets|delete-offsets|delete)")) {
            System.setOut(reported);
        }
        // Reflection would wrap the tool's exception, and Java would print both.
        MethodHandles.publicLookup()
                .findStatic(Class.forName(main), "main", MethodType.methodType(void.class, String[].class))
                .invokeExact(passed);
        if (isShortAdminTool && (errors.hasFailedRequest() || reported.hasError())) {
            System.exit(FAILED);
        }
    }

    /** Only the guard knows {@code --force}. */
    private static List<String> guarded(String main, List<String> words) {
        KafkaOptions options = KafkaOptions.of(words);
        return options.forTool(main.equals(OwnTopicKeys.TOOL) && !options.has("create"));
    }
}
