package io.ottla.broker.cli;

import io.ottla.broker.cli.certificate.AppleRules;
import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The command {@code ottla certificates}: makes certificates for a trial of TLS, and prints how to use them. The
 * launcher sets the machine's name as a system property ({@code ottla.machine}).
 */
final class CertificatesProgram extends Command {
    private static final Option<List<String>> HOST = Option.text(
                    "--host",
                    "NAME",
                    "A name or address by which clients reach the brokers, beside localhost and this machine's name. May be"
                            + " given many times.")
            .commaSeparated();
    private static final Option<List<String>> CLIENT = Option.text(
                    "--client", "NAME", "The name of a client; 'client' by default. May be given many times.")
            .commaSeparated();
    private static final Option<Integer> DAYS =
            Option.integer("--days", "N", "The days for which the certificates are valid; 365 by default.");
    private static final Option<Path> OUTPUT =
            Option.path("--output", "DIR", "The folder for the files; ./certificates by default.");
    private static final Option<Boolean> REPLACE =
            Option.flag("--replace", "Replaces the files of an earlier run. All clients then need their new ones.");

    private static final int DAYS_DEFAULT = 365;
    private static final int DAYS_MAX = 36_500;

    private final String machine;

    CertificatesProgram(PrintStream out, PrintStream err) {
        this(System.getProperty("ottla.machine", ""), out, err);
    }

    CertificatesProgram(String machine, PrintStream out, PrintStream err) {
        super(out, err);
        this.machine = machine;
    }

    @Override
    Usage usage(String name) {
        return new Usage("Makes a certificate authority, and certificates signed by it for brokers and clients, to try"
                        + " TLS. Prints how to use them.")
                .footer("%nExample:", "  ottla certificates --host kafka.example --client alice --client bob")
                .with(HOST, CLIENT, DAYS, OUTPUT, REPLACE);
    }

    @Override
    int execute(Arguments parsed) {
        try {
            make(parsed);
            return ExitCode.OK;
        } catch (FileAlreadyExistsException e) {
            return fail(
                    ExitCode.FAILED,
                    e.getFile()
                            + " exists already; give another folder by --output, or replace all files by --replace");
        } catch (IOException e) {
            return fail(ExitCode.FAILED, "cannot write the certificates: " + Program.reason(e));
        }
    }

    private void make(Arguments parsed) throws IOException {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
        Stream.of(machine).filter(CertificateFolder::isHost).forEach(hosts::add);
        hosts.addAll(names(parsed, HOST, CertificateFolder::isHost, "is not a host name or address"));
        List<String> named = names(
                parsed,
                CLIENT,
                CertificateFolder::isClient,
                "cannot be a client; use letters, digits, '.', '_' and '-'");
        checkFiles(named);
        List<String> clients = named.isEmpty() ? List.of("client") : named;
        int days = parsed.value(DAYS).orElse(DAYS_DEFAULT);
        if (days < 1 || days > DAYS_MAX) {
            throw new SettingsException(DAYS + " " + days + " is not a number from 1 to " + DAYS_MAX);
        }
        Path given = parsed.value(OUTPUT).orElse(Path.of("certificates"));
        CertificateFolder folder = new CertificateFolder(given);
        folder.make(List.copyOf(hosts), clients, AppleRules.lifetime(days), parsed.has(REPLACE));
        AppleRules.warning(days).ifPresent(this::complain);
        output.text(explanation(given, folder.brokerSettings(), hosts, clients));
        output.json(() -> toJson(given, hosts, clients));
    }

    private static List<String> names(
            Arguments parsed, Option<List<String>> option, Predicate<String> isRight, String fault) {
        List<String> names =
                parsed.all(option).stream().map(String::strip).distinct().toList();
        for (String name : names) {
            if (!isRight.test(name)) {
                throw new SettingsException(option + " '" + name + "' " + fault);
            }
        }
        return names;
    }

    /**
     * Refuses names of clients that differ only in capital letters. Some disks do not distinguish them, so the clients
     * would have the same files.
     */
    private static void checkFiles(List<String> clients) {
        Set<String> files = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String client : clients) {
            if (!files.add(client)) {
                throw new SettingsException(
                        CLIENT + " '" + client + "' differs from another client only in capital letters");
            }
        }
    }

    /** @param folder the path that the user gave. The printed commands contain it */
    private static List<String> explanation(Path folder, String settings, Set<String> hosts, List<String> clients) {
        UnaryOperator<String> file = name -> ShellWord.of(folder.resolve(name).toString());
        String client = file.apply(clients.getFirst() + ".pem");
        List<String> lines = new ArrayList<>(List.of(
                "Made certificates in " + folder + " for brokers at " + String.join(", ", hosts) + ".",
                "",
                "Start a broker that lets in only clients with such a certificate:",
                "  ottla start --config " + file.apply("broker.properties"),
                "Or put these lines into the settings of another broker, in place of its own 'listeners':"));
        settings.lines().map("  "::concat).forEach(lines::add);
        lines.add("");
        lines.add("Give each client ca.pem, and its own key with its certificate:");
        clients.forEach(each -> lines.add("  User:CN=" + each + "  " + each + ".pem, " + each + ".properties"));
        lines.add("For example:");
        lines.add("  ottla topics --command-config " + file.apply(clients.getFirst() + ".properties") + " --list");
        lines.add("  kcat -L -b localhost:9092 -X security.protocol=ssl -X ssl.ca.location=" + file.apply("ca.pem")
                + " -X ssl.certificate.location=" + client + " -X ssl.key.location=" + client);
        return lines;
    }

    private static JsonObject toJson(Path folder, Set<String> hosts, List<String> clients) {
        return new JsonObject()
                .putTexts("hosts", hosts)
                .put("authority", folder.resolve("ca.pem").toString())
                .put("brokerConfig", folder.resolve("broker.properties").toString())
                .put(
                        "clients",
                        clients,
                        each -> new JsonObject()
                                .put("user", "User:CN=" + each)
                                .put(
                                        "certificate",
                                        folder.resolve(each + ".pem").toString())
                                .put(
                                        "commandConfig",
                                        folder.resolve(each + ".properties").toString()));
    }
}
