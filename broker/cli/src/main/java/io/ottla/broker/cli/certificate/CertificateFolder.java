package io.ottla.broker.cli.certificate;

import io.netty.util.NetUtil;
import io.ottla.storage.disk.ClosedPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A folder with certificates for trying out TLS, and with the settings of a broker and its clients. Only the owner may
 * read the files. The authority's key is not kept, so nobody can add certificates later.
 */
public final class CertificateFolder {
    private static final String AUTHORITY = "ca.pem";
    private static final String BROKER = "broker";
    private static final Pattern HOST = Pattern.compile("(\\*\\.)?[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*");
    private static final Pattern CLIENT = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}");
    private static final char LAST_ASCII = 126;

    /** The validity of a certificate begins this long before now, for machines whose clocks are slow. */
    static final Duration EARLIER = Duration.ofHours(1);

    private final Path folder;

    public CertificateFolder(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
    }

    /** Tells if a broker's certificate can have this host name or address. */
    public static boolean isHost(String name) {
        return NetUtil.createByteArrayFromIpAddressString(name) != null
                || HOST.matcher(name).matches();
    }

    /**
     * Tells if a client can have this name. The client's files are named after it, and must not replace those of the
     * broker and the authority. Some disks do not distinguish capital letters.
     */
    public static boolean isClient(String name) {
        return CLIENT.matcher(name).matches()
                && !BROKER.equalsIgnoreCase(name)
                && !AUTHORITY.equalsIgnoreCase(name + ".pem");
    }

    /** True if an earlier run has made the certificates. */
    public boolean exists() {
        return Files.exists(folder.resolve(AUTHORITY));
    }

    /** The file with a client's settings. */
    public Path clientSettings(String client) {
        return folder.resolve(client + ".properties");
    }

    /**
     * Makes a new authority, and all files.
     *
     * @param hosts the names and addresses by which clients reach the brokers
     * @param clients the names of the clients
     * @param replaces whether files that exist are written anew
     * @throws FileAlreadyExistsException when a file exists and may not be replaced. All files are then as before
     */
    public void make(List<String> hosts, List<String> clients, Duration valid, boolean replaces) throws IOException {
        try {
            write(texts(hosts, clients, valid), replaces);
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java cannot make certificates: " + e.getMessage(), e);
        }
    }

    /** The content of all files, by their names. */
    private Map<String, String> texts(List<String> hosts, List<String> clients, Duration valid)
            throws GeneralSecurityException {
        Instant now = Instant.now();
        Authority authority =
                new Authority("Ottla trial authority", now.minus(EARLIER), now.plus(valid), new SecureRandom());
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put(BROKER + ".pem", authority.issue(BROKER, hosts).pem());
        texts.put(BROKER + ".properties", brokerSettings() + "log.dirs=data\n");
        for (String client : clients) {
            texts.put(client + ".pem", authority.issue(client, List.of()).pem());
            texts.put(client + ".properties", "security.protocol=SSL\n" + stores(client));
        }
        texts.put(AUTHORITY, Identity.pem("CERTIFICATE", authority.certificate()));
        return texts;
    }

    /** The settings of a single broker that only lets in clients with a certificate of this folder. */
    public String brokerSettings() {
        return "listeners=SSL://localhost:9092\nsecurity.inter.broker.protocol=SSL\n" + tlsSettings();
    }

    /** The settings for TLS alone, without addresses, for each node of a cluster. */
    public String tlsSettings() {
        return stores(BROKER) + "ssl.client.auth=required\n";
    }

    private String stores(String name) {
        return """
            ssl.keystore.type=PEM
            ssl.keystore.location=%s
            ssl.truststore.type=PEM
            ssl.truststore.location=%s
            """.formatted(escaped(folder.resolve(name + ".pem")), escaped(folder.resolve(AUTHORITY)));
    }

    /** Escapes a path for a properties file. Programs read such files as Latin-1 or UTF-8, so the result is ASCII. */
    public static String escaped(Path path) {
        StringBuilder text = new StringBuilder();
        for (char each : path.toString().toCharArray()) {
            if (each == '\\') {
                text.append("\\\\");
            } else if (each > LAST_ASCII) {
                text.append("\\u%04x".formatted((int) each));
            } else {
                text.append(each);
            }
        }
        return text.toString();
    }

    private void write(Map<String, String> texts, boolean replaces) throws IOException {
        for (String name : texts.keySet()) {
            if (!replaces && Files.exists(folder.resolve(name))) {
                throw new FileAlreadyExistsException(folder.resolve(name).toString());
            }
        }
        ClosedPaths.createPrivateFolders(folder);
        Map<Path, Path> complete = new LinkedHashMap<>();
        try {
            for (Map.Entry<String, String> each : texts.entrySet()) {
                // Only the owner may read a file that Java creates in this way.
                Path written = Files.createTempFile(folder, each.getKey(), ".new");
                complete.put(written, folder.resolve(each.getKey()));
                Files.writeString(written, each.getValue(), StandardCharsets.US_ASCII);
            }
            for (Map.Entry<Path, Path> each : complete.entrySet()) {
                // A running broker never reads half a file.
                Files.move(each.getKey(), each.getValue(), StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            for (Path written : complete.keySet()) {
                Files.deleteIfExists(written);
            }
        }
    }
}
