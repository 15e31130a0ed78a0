package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.AccessListing;
import io.ottla.broker.cli.manage.UserChanges;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.provision.format.Passwords;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Terminal;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The commands {@code ottla users list}, {@code add}, {@code password} and {@code remove}. */
final class UsersProgram extends ShortForm {
    private static final Option<List<String>> NAME = Option.words("NAME", "The name with which the user logs in.");
    private static final Option<String> PASSWORD_FILE =
            Option.text("--password-file", "FILE", "Reads the password from this file, or with - from standard input.");

    /** Other tools have this option. Its users get advice, and no message that repeats their password. */
    private static final Option<String> PASSWORD =
            Option.text("--password", "PASSWORD", "").orShort("-p").alone("").hidden();

    private final InputStream in;

    UsersProgram(PrintStream out, PrintStream err) {
        this(System.in, out, err);
    }

    UsersProgram(InputStream in, PrintStream out, PrintStream err) {
        super(out, err);
        this.in = in;
    }

    @Override
    Usage usage(String name) {
        Usage add = step("Adds a user, and asks for the password.").with(NAME, PASSWORD_FILE, PASSWORD);
        Usage password = step("Changes the password of a user.")
                .with(NAME, PASSWORD_FILE, PASSWORD, force("Also changes a user as whom the nodes may log in."));
        Usage remove = step("Removes the password of a user, and names the ACLs that remain.")
                .with(NAME, force("Also removes your own user, or a user as whom the nodes may log in."));
        return steps("Lists, adds and removes the users of SCRAM, and changes their passwords.")
                .step("list", step("Lists the users that have a password or ACLs."))
                .step("add", add)
                .step("password", password)
                .step("remove", remove);
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        String name = parsed.step();
        if (name.equals("list")) {
            return list(parsed);
        }
        if (parsed.has(PASSWORD)) {
            throw parsed.wrongUse(
                    "other users of a machine can see a command line, so type the password when asked, or use "
                            + PASSWORD_FILE);
        }
        String plainName = user(parsed);
        String typed = parsed.words().getFirst();
        ClientSecurity own = security(parsed);
        return change(parsed, (client, outcome) -> {
            // Kafka's tool takes "User:alice" as the name itself, so that user may exist beside alice.
            boolean isExact = !typed.equals(plainName)
                    && !name.equals("add")
                    && AccessListing.scramUsers(client).containsKey(typed);
            String user = isExact ? typed : plainName;
            UserChanges changes = new UserChanges(client, own, ClientClock.REAL, outcome, user);
            switch (name) {
                case "add" -> changes.add(() -> password(parsed, user));
                case "password" -> changes.changePassword(() -> password(parsed, user));
                default -> changes.remove(new CommandLines(connection(parsed)));
            }
        });
    }

    private int list(Arguments parsed) throws IOException {
        try (CommandClient client = connect(parsed)) {
            List<AccessListing.User> users = AccessListing.users(client);
            output.table(AccessListing.tableOfUsers(users));
            output.json(() -> new JsonObject().put("users", users, AccessListing.User::toJson));
        }
        return ExitCode.OK;
    }

    private String password(Arguments parsed, String user) {
        String password = parsed.value(PASSWORD_FILE).map(this::passwordIn).orElseGet(() -> typedPassword(user));
        if (password.isEmpty()) {
            throw new SettingsException("the password is empty");
        }
        if (password.indexOf(FileText.UNDECODABLE) >= 0 || password.chars().anyMatch(Character::isISOControl)) {
            throw new SettingsException("the password must be one line of text in UTF-8, without control characters");
        }
        return password;
    }

    private String passwordIn(String file) {
        try {
            return Passwords.inText(
                    file.equals("-") ? FileText.readVerbatim(in) : FileText.readVerbatim(Path.of(file)));
        } catch (IOException e) {
            throw new SettingsException("cannot read the password from '" + file + "': " + reasonOf(e));
        }
    }

    private static String reasonOf(IOException failure) {
        return switch (failure) {
            case NoSuchFileException missing -> "there is no such file";
            case AccessDeniedException denied -> "permission denied";
            case NotTextException notText -> notText.getReason();
            default -> failure.getMessage();
        };
    }

    private static String typedPassword(String user) {
        // With the property jdk.console, Java may have a console also without a terminal.
        Console console = Optional.ofNullable(System.console())
                .filter(any -> Terminal.ofStandardOutput().isPresent())
                .orElseThrow(() -> new SettingsException("there is no terminal to ask for the password; give "
                        + PASSWORD_FILE + " FILE, or " + PASSWORD_FILE + " - for standard input"));
        char[] first = console.readPassword("Password for %s: ", Output.printable(user));
        if (first == null) {
            return "";
        }
        if (!Arrays.equals(first, console.readPassword("Once more: "))) {
            throw new SettingsException("the two passwords differ");
        }
        return new String(first);
    }
}
