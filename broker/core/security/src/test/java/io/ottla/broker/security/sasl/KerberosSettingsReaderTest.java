package io.ottla.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Tests the check that the Java runtime has the modules for Kerberos logins. */
class KerberosSettingsReaderTest {
    private static final String MODULE = "jdk.security.jgss";

    @Test
    void aJavaRuntimeWithoutKerberosIsRefused() {
        assertThatThrownBy(() -> KerberosSettingsReader.checkRuntime(ModuleLayer.empty(), MODULE))
                .isInstanceOf(WrongKeyException.class)
                .hasMessageContaining(MODULE);
        assertThatCode(() -> KerberosSettingsReader.checkRuntime(ModuleLayer.boot(), MODULE))
                .doesNotThrowAnyException();
    }
}
