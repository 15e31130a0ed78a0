package io.ottla.tools.schemas;

import static io.ottla.broker.text.option.Option.flag;
import static io.ottla.broker.text.option.Option.text;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.KnownOptions;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.registry.format.Format;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.parse.Parser;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.Program;
import io.ottla.tools.registry.RegistryClient;
import io.ottla.tools.registry.Subjects;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;

/** The main class of {@code ottla schemas}. It reads the arguments, and leaves the work to {@link Steps}. */
public final class SchemasCommand {
    private static final String SEE_HELP = "; see 'ottla schemas --help'";
    private static final String SYNOPSIS = """
        Usage: ottla schemas list [--names]
               ottla schemas show SUBJECT [VERSION]
               ottla schemas show --id ID
               ottla schemas check|register SUBJECT FILE""";

    private static final String DESCRIPTION = """
        Works with any schema registry that has Confluent's API. A topic's subjects are TOPIC-value and TOPIC-key.
        Its login is basic.auth.user.info=NAME:PASSWORD in the file of --command-config.

          list      Lists the subjects, each with its latest version.
          show      Prints a schema, by default the latest one of the subject.
          check     Tells if a file and its imports can be registered. Changes nothing.
          register  Registers a file and its imports, if all pass that check.""";

    private static final Option<List<String>> IMPORT_PATH = text(
                    "--import-path",
                    "FOLDER",
                    "A folder with imports, searched before the file's own. May be repeated.")
            .repeated();
    private static final Option<String> TYPE =
            text("--type", "avro|protobuf|json", "The file's format, if its ending and its text leave that open.");
    private static final Option<String> ID = text("--id", "ID", "The id of the schema to show.");
    private static final Option<Boolean> NAMES = flag("--names", "Lists only the names.");
    private static final Option<Boolean> JSON = flag("--json", "Prints the result as one object of JSON.");
    private static final List<Option<?>> OPTIONS = List.of(IMPORT_PATH, TYPE, ID, NAMES, JSON);

    private SchemasCommand() {}

    public static void main(String[] args) throws Throwable {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Program.run(() -> run(List.of(args), Program.formats(), out));
    }

    private static Usage usage() {
        return ClientSettings.addTo(new Usage(DESCRIPTION).section("Options:", OPTIONS));
    }

    static void run(List<String> arguments, List<Format> formats, PrintStream out) {
        Arguments options = KnownOptions.parse(ClientSettings.optionsWith(OPTIONS), arguments);
        if (options.has(ClientSettings.HELP)) {
            out.print(usage().help(SYNOPSIS));
            return;
        }
        Consumer<Steps> step = stepOf(options, formats);
        RegistryClient registry = RegistryClient.connect(options.value(ClientSettings.REGISTRY), settingsOf(options));
        step.accept(new Steps(new Subjects(registry), new Parser(formats), out, options.has(JSON)));
    }

    /** Finds wrong arguments and files before any registry is asked. */
    private static Consumer<Steps> stepOf(Arguments options, List<Format> formats) {
        List<String> words = options.unmatched();
        words.forEach(word -> require(!word.startsWith("--"), "there is no option " + word));
        require(!words.contains(""), "an argument is empty");
        String name = words.isEmpty() ? "" : words.getFirst();
        require(!options.has(ID) || name.equals("show"), "--id goes only with 'show'");
        return switch (name) {
            case "list" -> {
                require(words.size() == 1, "'list' takes no subject");
                yield options.has(NAMES) && !options.has(JSON) ? Steps::listNames : Steps::list;
            }
            case "show" -> show(words, options.matching(ID, "[0-9]{1,9}", "a number"));
            case "check", "register" -> {
                require(
                        words.size() == 3,
                        "'" + name + "' takes a subject and a file, such as orders-value order.avsc");
                List<Bundle.Member> bundle =
                        bundleOf(SubjectName.parse(words.get(1)), Path.of(words.get(2)), options, formats);
                yield name.equals("check") ? steps -> steps.check(bundle) : steps -> steps.register(bundle);
            }
            default -> throw new WrongUseException("name one step: list, show, check or register" + SEE_HELP);
        };
    }

    private static Consumer<Steps> show(List<String> words, Optional<String> id) {
        require(
                id.isPresent() == (words.size() == 1) && words.size() <= 3,
                "'show' takes a subject and maybe a version, or else --id");
        if (id.isPresent()) {
            return steps -> steps.show(Integer.parseInt(id.get()));
        }
        String version = words.size() == 3 ? words.get(2) : Subjects.LATEST;
        require(version.matches(Subjects.VERSION), "a version is a number or 'latest', and not '" + version + "'");
        return steps -> steps.show(SubjectName.parse(words.get(1)), version);
    }

    private static List<Bundle.Member> bundleOf(
            SubjectName subject, Path file, Arguments options, List<Format> formats) {
        List<Path> importPath = options.all(IMPORT_PATH).stream().map(Path::of).toList();
        importPath.forEach(folder -> require(Files.isDirectory(folder), "there is no folder " + folder));
        String text = SchemaFile.textOf(file);
        String type = options.matching(TYPE, "(?i)avro|protobuf|json", "avro, protobuf or json")
                .orElseGet(() -> Language.of(file, text).name());
        Format format = formats.stream()
                .filter(one -> one.type().equalsIgnoreCase(type))
                .findFirst()
                .orElseThrow();
        return Bundle.of(SchemaFile.of(file, text, format), subject, format, importPath);
    }

    private static Properties settingsOf(Arguments options) {
        Properties settings = new Properties();
        settings.putAll(ClientSettings.inFile(options));
        settings.put("bootstrap.servers", options.value(ClientSettings.SERVERS).orElse("localhost:9092"));
        return settings;
    }

    private static void require(boolean isMet, String mistake) {
        if (!isMet) {
            throw new WrongUseException(mistake + SEE_HELP);
        }
    }
}
