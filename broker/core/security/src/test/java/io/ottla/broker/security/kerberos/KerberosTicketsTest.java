package io.ottla.broker.security.kerberos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the tickets with which this node logs in to others. */
class KerberosTicketsTest {
    @TempDir
    private Path folder;

    private TestKerberos kerberos;
    private KerberosTickets tickets;

    @BeforeEach
    void start() throws Exception {
        kerberos = new TestKerberos(folder);
        tickets = tickets("kafka/localhost");
    }

    @AfterEach
    void stop() throws Exception {
        kerberos.close();
    }

    private KerberosTickets tickets(String name) throws Exception {
        return new KerberosService(name + "@EXAMPLE.COM", kerberos.keyTab(name).toFile(), new ShortNames(List.of(), ""))
                .tickets("kafka");
    }

    @Test
    void aTicketOutlastsTheKerberosServer() throws Exception {
        assertThat(tickets.begin("localhost").ticket()).isNotEmpty();
        kerberos.close();

        assertThat(tickets.begin("localhost").ticket()).isNotEmpty();
        assertThatThrownBy(() -> tickets.begin("other"))
                .isInstanceOf(KerberosFailure.class)
                .hasMessage("this node gets no Kerberos ticket for kafka/other: the Kerberos server does not respond:"
                        + " Connection refused");
    }

    @Test
    void aNodeWithoutAServiceIsNamed() {
        assertThatThrownBy(() -> tickets.begin("other"))
                .isInstanceOf(KerberosFailure.class)
                .hasMessageStartingWith(
                        "this node gets no Kerberos ticket for kafka/other: Server not found in Kerberos database");
    }
}
