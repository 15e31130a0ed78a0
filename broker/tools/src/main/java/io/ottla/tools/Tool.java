package io.ottla.tools;

import io.ottla.option.KafkaOptions;
import io.ottla.tools.probe.SecurityProbe;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs the main class in the property {@code ottla.tool}, with plain errors for wrong arguments and addresses. */
public final class Tool {
    static final String MAIN_CLASS = "ottla.tool";

    /** Set if the user has called a tool by its short name, such as {@code ottla consume}. */
    static final String BY_SHORT_NAME = "ottla.tool.short";

    private static final Map<String, String> OF_SHORT_NAMES = Map.of(
            "org.apache.kafka.tools.consumer.ConsoleConsumer", "io.ottla.tools.shortname.ConsumerTool",
            "org.apache.kafka.tools.ConsoleProducer", "io.ottla.tools.shortname.ProducerTool");

    private static final Pattern OWN_COMMAND = Pattern.compile("io\\.ottla\\.tools\\.(read|write)\\..*");

    private static final String TOPIC_FORMS = """
            Usage: ottla topics create NAME... [-p PARTITIONS] [-r REPLICAS] [KEY=VALUE...]
                   ottla topics alter NAME... [-p PARTITIONS] [--unset KEY] [KEY=VALUE...]
                   ottla topics list
                   ottla topics describe NAME...
                   ottla topics delete NAME...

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
        ToolArguments arguments = new ToolArguments(List.of(args));
        String named = System.getProperty(MAIN_CLASS);
        String chosen = Addition.mainClass(named, arguments);
        Optional<String> mistake = arguments.mistake(!chosen.startsWith("io.ottla."));
        if (mistake.isPresent()) {
            System.err.println("ottla: " + mistake.get());
            System.exit(OWN_COMMAND.matcher(chosen).matches() ? WRONG_USE : FAILED);
        }
        if (!named.startsWith("io.ottla.") && !Boolean.getBoolean(Addition.BY_LINK)) {
            TerminalFilter.install();
        }
        boolean isShort = Boolean.getBoolean(BY_SHORT_NAME);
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
        HttpProbe.start(List.of(args), !OWN_COMMAND.matcher(main).matches());
        if (isShortAdminTool) {
            // Our own main classes start the probe themselves, with the settings that their client gets.
            arguments.clientSettings().ifPresent(SecurityProbe::start);
        }
        if (main.equals(OwnTopicKeys.TOOL)) {
            OwnTopicKeys.allow(arguments);
        }
        String[] passed = isShortAdminTool ? guarded(main, args) : args;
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

    /** The launcher has run the guard, which alone knows {@code --force}. */
    private static String[] guarded(String main, String[] args) {
        KafkaOptions options = KafkaOptions.of(List.of(args));
        return options.forTool(main.equals(OwnTopicKeys.TOOL) && !options.has("create"))
                .toArray(String[]::new);
    }
}
