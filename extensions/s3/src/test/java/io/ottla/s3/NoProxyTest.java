package io.ottla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The usual spellings of hosts that need no proxy. Only texts are compared. */
class NoProxyTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            .svc; store.ns.svc; storesvc
            svc; store.ns.svc.; svc.other
            *.svc; store.ns.svc; storesvc
            a, B.svc|c; b.svc; d.svc
            a:9000, b:9001; a; b
            10.*; 10.1.2.3; 110.1.2.3
            10.0.0.0/9; 10.127.2.3; 10.128.2.3
            fd00::/8; [fd12::1]; 253.0.0.1
            [::1]:9000; 0:0:0:0:0:0:0:1; ::2
            fd00::1:9000; fd00::1:9000; fd00::1
            """)
    void anEntryCoversItsHostsAlone(String list, String covered, String other) {
        assertThat(new NoProxy(list).covers(covered, 9000)).isTrue();
        assertThat(new NoProxy(list).covers(other, 9000)).isFalse();
    }
}
