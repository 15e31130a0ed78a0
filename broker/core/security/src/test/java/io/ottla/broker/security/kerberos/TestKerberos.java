package io.ottla.broker.security.kerberos;

import io.ottla.testkit.Await;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;

/** A Kerberos server on the loopback address, for the tests of one class. This JVM uses it until it is closed. */
public final class TestKerberos implements AutoCloseable {
    private static final String REALM = "EXAMPLE.COM";
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final String FILE_PROPERTY = "java.security.krb5.conf";

    private final Path folder;
    private final int port = freePort();
    private final SimpleKdcServer server = new SimpleKdcServer();

    /** @param folder a folder for key tabs */
    public TestKerberos(Path folder) throws Exception {
        this.folder = folder;
        String host = InetAddress.getLoopbackAddress().getHostAddress();
        server.setWorkDir(folder.toFile());
        server.setKdcRealm(REALM);
        server.setKdcHost(host);
        server.setAllowUdp(false);
        server.setKdcTcpPort(port);
        server.init();
        server.start();
        Path file = folder.resolve("client.conf");
        Files.writeString(file, """
                [libdefaults]
                  default_realm = %s
                  udp_preference_limit = 1
                  dns_lookup_kdc = false
                  dns_lookup_realm = false
                  dns_canonicalize_hostname = false
                [realms]
                  %s = {
                    kdc = %s:%d
                  }
                """.formatted(REALM, REALM, host, port));
        System.setProperty(FILE_PROPERTY, file.toString());
        readFileAgain();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** The JVM reads its Kerberos configuration only once, unless a login has the option {@code refreshKrb5Config}. */
    private void readFileAgain() throws Exception {
        Map<String, String> options = Map.of(
                "useKeyTab",
                "true",
                "keyTab",
                keyTab("first").toString(),
                "principal",
                "first@" + REALM,
                "refreshKrb5Config",
                "true");
        AppConfigurationEntry entry = new AppConfigurationEntry(MODULE, LoginModuleControlFlag.REQUIRED, options);
        Configuration configuration = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {entry};
            }
        };
        new LoginContext("first", new Subject(), null, configuration).login();
    }

    /** Adds a principal of the realm, or gives it new keys. Returns a file with its keys. */
    public Path keyTab(String name) throws Exception {
        Path file = folder.resolve(name.replace('/', '-') + ".keytab");
        if (Files.deleteIfExists(file)) {
            server.deletePrincipal(name + "@" + REALM);
        }
        server.createPrincipal(name + "@" + REALM);
        server.exportPrincipal(name + "@" + REALM, file.toFile());
        return file;
    }

    /** Adds a principal of the realm, and returns a file with its ticket, as kinit writes it. */
    public Path ticketCache(String name) throws Exception {
        Path file = folder.resolve(name + ".cache");
        server.createPrincipal(name + "@" + REALM, "password");
        var client = server.getKrbClient();
        client.storeTicket(client.requestTgt(name + "@" + REALM, "password"), file.toFile());
        return file;
    }

    /** Adds a principal of the realm, and returns the value of {@code sasl.jaas.config} by which it logs in. */
    public String login(String name) throws Exception {
        return login(name, keyTab(name));
    }

    public static String login(String name, Path keyTab) {
        return MODULE + " required useKeyTab=true storeKey=true keyTab=\"" + keyTab + "\" principal=\"" + name + "@"
                + REALM + "\";";
    }

    /** Returns once the port is closed, which a thread of the server does after the stop. */
    @Override
    public void close() throws Exception {
        System.clearProperty(FILE_PROPERTY);
        server.stop();
        Await.until(Duration.ofMinutes(1), () -> "port " + port + " to close", this::refusesConnections);
    }

    private boolean refusesConnections() {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }
}
