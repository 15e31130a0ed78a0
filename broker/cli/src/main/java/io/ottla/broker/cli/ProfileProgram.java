package io.ottla.broker.cli;

import io.ottla.broker.cli.profile.Pitfalls;
import io.ottla.broker.cli.profile.ProfileStore;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.Typos;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.option.profile.Profile;
import io.ottla.broker.text.option.profile.ProfileFile;
import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The command {@code ottla profile}: keeps the addresses and logins of clusters under names. */
final class ProfileProgram extends Command {
    private static final Option<String> STEP = Option.argument("STEP", String.class, "One of the steps below.");
    private static final Option<String> NAME = Option.argument("NAME", String.class, "The profile's name.");
    private static final Option<Boolean> NONE = Option.flag("--none", "For use: later commands take no profile.");
    private static final List<String> STEPS = List.of("add", "use", "list", "remove");

    private final ProfileStore store;
    private final Optional<String> ofVariable;

    ProfileProgram(PrintStream out, PrintStream err) {
        this(usualStore(), out, err);
    }

    ProfileProgram(ProfileStore store, PrintStream out, PrintStream err) {
        super(out, err);
        this.store = store;
        this.ofVariable = store.profiles().ofVariable();
    }

    static ProfileStore usualStore() {
        return new ProfileStore(Profiles.ofUser());
    }

    @Override
    Usage usage(String name) {
        return new Usage("Keeps the addresses and logins of clusters under names, for all commands and Kafka's"
                        + " tools. A command takes the profile of --profile, or else of " + Profiles.VARIABLE
                        + ", or else of 'ottla profile use'.")
                .layout(help -> help.abbreviateSynopsis(true).footerHeading("%nSteps:%n"))
                .footer(
                        "  add      Stores a profile, or replaces the one with this name.",
                        "  use      Makes it the profile of later commands.",
                        "  list     Prints the profiles, with * at the one in use.",
                        "  remove   Forgets a profile. Its settings file stays.",
                        "%nExample:",
                        "  ottla profile add prod --bootstrap-server kafka:9092 --command-config my.conf")
                .with(STEP.required(), NAME, NONE)
                .with(ClientCommand.SERVERS.describedAs("For add: brokers of the cluster, separated by commas."))
                .with(ClientCommand.COMMAND_CONFIG.describedAs("For add: a client's settings for TLS and the login."));
    }

    @Override
    int execute(Arguments parsed) throws IOException {
        String step = parsed.get(STEP);
        Optional<String> name = checkedName(parsed, step);
        ProfileFile file = switch (step) {
            case "add" -> add(profile(name.orElseThrow(), parsed));
            case "use" -> use(name);
            case "remove" -> remove(name.orElseThrow());
            default -> list();
        };
        output.json(() -> toJson(file));
        return ExitCode.OK;
    }

    /** Checks that the arguments fit the step. */
    private static Optional<String> checkedName(Arguments parsed, String step) {
        parsed.require(
                STEPS.contains(step), "there is no step '" + step + "'" + Typos.suggestion(step, STEPS.stream()));
        for (Option<?> option : List.of(ClientCommand.SERVERS, ClientCommand.COMMAND_CONFIG)) {
            parsed.require(step.equals("add") || !parsed.has(option), option + " is only for add");
        }
        parsed.require(step.equals("use") || !parsed.has(NONE), NONE + " is only for use");
        Optional<String> name = parsed.value(NAME);
        if (step.equals("list") || parsed.has(NONE)) {
            parsed.require(name.isEmpty(), (step.equals("list") ? step : NONE) + " takes no name");
        } else {
            parsed.require(name.isPresent(), step + " needs the name of a profile");
            parsed.require(Profile.isName(name.orElseThrow()), Profile.NAME_RULE);
        }
        return name;
    }

    private static Profile profile(String name, Arguments parsed) {
        List<Endpoint> servers = parsed.all(ClientCommand.SERVERS);
        parsed.require(!servers.isEmpty(), "add needs " + ClientCommand.SERVERS);
        String addresses = servers.stream().map(Endpoint::toString).collect(Collectors.joining(","));
        parsed.require(addresses.matches("\\[?[\\w:][\\w.:,%\\[\\]-]*"), "'" + addresses + "' is not HOST:PORT");
        Optional<Path> settings = parsed.value(ClientCommand.COMMAND_CONFIG);
        return new Profile(name, addresses, settings.map(ProfileProgram::storedPath));
    }

    /** The file is not parsed here. It may be for Kafka's tools only, which know more kinds of logins. */
    static String storedPath(Path given) {
        Path path = given.toAbsolutePath();
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new SettingsException("cannot read the file " + path + "; check its name and folder");
        }
        if (!path.toString().matches("[^\\p{C}\\p{Z}]+( +[^#\\p{C}\\p{Z}][^\\p{C}\\p{Z}]*)*")) {
            throw new SettingsException("a profile cannot store the path '" + path + "'; give the file a plainer name");
        }
        return path.toString();
    }

    private ProfileFile add(Profile profile) throws IOException {
        Optional<Profile> former = store.read().find(profile.name());
        Optional<String> login = former.flatMap(Profile::commandConfig);
        // Keeping the login would send it to an address for which the user has not given it.
        if (login.isPresent() && profile.commandConfig().isEmpty()) {
            throw new SettingsException("the profile " + profile.name() + " has the login " + login.get() + "; give "
                    + ClientCommand.COMMAND_CONFIG + " again, or first run 'ottla profile remove " + profile.name()
                    + "'");
        }
        ProfileFile file = store.change(old -> old.with(profile));
        output.say((former.isPresent() ? "Replaced" : "Added") + " the profile " + profile.name() + " in "
                + store.path() + "."
                + former.map(old -> " It had " + old.bootstrapServer()
                                + login.map(" and "::concat).orElse("") + ".")
                        .orElse(""));
        profile.commandConfig()
                .map(Path::of)
                .map(Pitfalls::in)
                .orElse(List.of())
                .forEach(this::complain);
        if (!inUse(file).equals(Optional.of(profile.name()))) {
            output.say("Give a command --profile " + profile.name() + ", or run 'ottla profile use " + profile.name()
                    + "'.");
        }
        return file;
    }

    private ProfileFile use(Optional<String> name) throws IOException {
        ProfileFile file =
                store.change(old -> old.using(name.map(chosen -> old.get(chosen).name())));
        output.say(name.map(chosen -> "Commands now use the profile " + chosen + ".")
                .orElse("Commands now use no profile."));
        if (!inUse(file).equals(name)) {
            complain(Profiles.VARIABLE + "=" + ofVariable.orElseThrow() + " overrides this; unset it");
        }
        return file;
    }

    private ProfileFile remove(String name) throws IOException {
        boolean wasUsed = store.read().used().equals(Optional.of(name));
        ProfileFile file = store.change(old -> old.without(old.get(name).name()));
        output.say("Removed the profile " + name + "." + (wasUsed ? " Commands now use no profile." : ""));
        return file;
    }

    private ProfileFile list() {
        ProfileFile file = store.read();
        if (file.profiles().isEmpty() && !output.isJson()) {
            err.println("There are no profiles; see 'ottla profile --help'");
        }
        int width = file.names().stream().mapToInt(String::length).max().orElse(1);
        output.text(
                file.profiles().stream()
                        .map(each -> (inUse(file).equals(Optional.of(each.name())) ? "* " : "  ")
                                + each.name()
                                + " ".repeat(width - each.name().length() + 2)
                                + each.bootstrapServer()
                                + each.commandConfig().map("  "::concat).orElse(""))
                        .toList(),
                List.of(Highlight.of(Colour.GREEN, "^[*] \\S+")));
        return file;
    }

    private Optional<String> inUse(ProfileFile file) {
        return ofVariable.or(file::used);
    }

    private JsonObject toJson(ProfileFile file) {
        return new JsonObject()
                .put("file", store.path().toString())
                .put("inUse", inUse(file).orElse(null))
                .put(
                        "profiles",
                        file.profiles(),
                        each -> new JsonObject()
                                .put("name", each.name())
                                .put("bootstrapServer", each.bootstrapServer())
                                .put("commandConfig", each.commandConfig().orElse(null)));
    }
}
